// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// An application with HikariCP as it comes: Pool URL THREADS. Each thread changes two rows within 0.1 s, again and again.
// Prints "cut" for each transaction that fails after its first change, and "took MILLISECONDS ok|failed" for all.
import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;

public class Pool {
    static void work(HikariDataSource pool) {
        while (true) {
            boolean hasBegun = false;
            String outcome = "ok";
            long began = System.nanoTime();
            try (var connection = pool.getConnection(); var statement = connection.createStatement()) {
                for (int change = 0; change < 2; ++change) {
                    statement.execute("INSERT INTO crowd VALUES ()");
                    hasBegun = true;
                    Thread.sleep(50); // the application's own work
                }
                connection.commit();
            } catch (SQLException | InterruptedException failure) {
                outcome = "failed";
                if (hasBegun) {
                    System.out.println("cut");
                }
            }
            System.out.println("took " + (System.nanoTime() - began) / 1000000 + " " + outcome);
        }
    }

    public static void main(String[] arguments) {
        int threads = Integer.parseInt(arguments[1]);
        var pool = new HikariDataSource();
        pool.setJdbcUrl(arguments[0]);
        pool.setUsername("app");
        pool.setPassword(System.getenv("MYSQL_PWD"));
        pool.setAutoCommit(false);
        pool.setMaximumPoolSize(threads);
        for (int thread = 0; thread < threads; ++thread) {
            new Thread(() -> work(pool)).start();
        }
    }
}
