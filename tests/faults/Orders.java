// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Orders URL: inserts numbers until it is ended, cancels after a second, and prints the confirmed ones. */
public class Orders {
    public static void main(String[] arguments) throws InterruptedException {
        var timer = Executors.newScheduledThreadPool(2);
        for (int number = 1;; Thread.sleep(50), ++number) {
            try (Connection connection = DriverManager.getConnection(arguments[0], "app", System.getenv("PASSWORD"));
                 Statement statement = connection.createStatement()) {
                for (;; Thread.sleep(20), ++number) {
                    var cancel = timer.schedule(() -> { statement.cancel(); return null; }, 1, TimeUnit.SECONDS);
                    statement.executeUpdate("INSERT INTO by_jdbc VALUES (" + number + ")");
                    cancel.cancel(false);
                    System.out.println(number);
                }
            } catch (SQLException error) {
                System.err.println(error.getMessage());
            }
        }
    }
}
