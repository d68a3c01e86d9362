// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads what each release has stored; tests/data/formats/README.md tells how that came about.
#include "lib/base/cat.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/model/history/move_history.h"
#include "lib/model/host/admin_order.h"
#include "lib/node/note_store.h"
#include "lib/tools/adapters/backup_times_file.h"
#include "lib/tools/copies/archive_files.h"
#include "lib/tools/copies/backup_folder.h"
#include "tests/unit/mmm_config/a_description.h"

#include <gmock/gmock.h>

namespace mmm::config_tool {
namespace {

using testing::ElementsAre;
using testing::Field;
using testing::IsEmpty;
using testing::IsSupersetOf;

constexpr int last_released_format = 8;
constexpr std::array sampled_hosts{"writer", "former-writer", "slave"};

/// The fields of a term's record that have a value.
std::vector<std::string> fields_of_record(std::string_view record)
{
    auto fields = split(record, ";");
    std::erase_if(fields, [](const std::string& field) { return field.ends_with('='); });
    return fields;
}

class StoredFormat : public testing::TestWithParam<int> {
protected:
    static std::string path(std::string_view name)
    {
        return cat(MMM_TEST_DATA, "/formats/", GetParam(), "/", name);
    }

    static std::string attribute(std::string_view host, std::string_view name)
    {
        const auto attributes = read_state_file(path(cat(host, "/attributes")));
        return value_of(attributes, cat("mmm-", name, "-mysql"));
    }

    static mysql::NoteFiles note_files(std::string_view host)
    {
        const auto file = [&](std::string_view ending) {
            return read_state_file(path(cat(host, "/mysql-mysql.", ending)));
        };
        return {file("binlog"), file("power"), file("own"), file("host"), file("kept")};
    }

    static copies::Store store() { return copies::Store({.directory = path("backups")}); }
};

class StoredBackups : public StoredFormat {};

class StoredArchive : public StoredFormat {};

class StoredDescription : public StoredFormat {};

TEST_P(StoredFormat, TheLastTermIsRead)
{
    const auto record = model::WriterRecord::parse(attribute("writer", "writer"));
    ASSERT_TRUE(record) << record.error().message;
    EXPECT_EQ(record->move, 3U);
    EXPECT_EQ(record->writer, "M1");
    EXPECT_EQ(record->former, "M2");
    EXPECT_EQ(record->durability, model::Durability::lossless);
    EXPECT_EQ(record->is_written_first, GetParam() >= 3);
}

TEST_P(StoredFormat, ATermsRecordLosesNoField)
{
    for (const auto* host : {"writer", "former-writer"}) {
        const auto stored = attribute(host, "writer");
        const auto record = model::WriterRecord::parse(stored);
        ASSERT_TRUE(record) << record.error().message;
        EXPECT_THAT(fields_of_record(record->to_text()), IsSupersetOf(fields_of_record(stored)));
    }
}

TEST_P(StoredFormat, EachHostKnowsItsLastTerm)
{
    const auto writer = mysql::parse_notes(note_files("writer")).term;
    const auto former = mysql::parse_notes(note_files("former-writer")).term;
    EXPECT_EQ(writer.move, 3U);
    EXPECT_TRUE(writer.is_last);
    EXPECT_TRUE(writer.can_roll_back);
    EXPECT_EQ(former.move, 2U);
    EXPECT_FALSE(former.is_last);
    EXPECT_EQ(mysql::parse_notes(note_files("slave")).term.move, 0U);
}

TEST_P(StoredFormat, TheNotesLoseNoValue)
{
    using Files = mysql::NoteFiles;
    for (const auto* host : sampled_hosts) {
        const auto stored = note_files(host);
        const auto written = mysql::print_notes(mysql::parse_notes(stored));
        for (auto file : {&Files::binlog, &Files::power, &Files::own, &Files::host, &Files::kept}) {
            for (const auto& [name, value] : stored.*file) {
                EXPECT_THAT(
                    fields_of_record(value_of(written.*file, name)),
                    IsSupersetOf(fields_of_record(value)))
                    << host << ": " << name;
            }
        }
    }
}

TEST_P(StoredFormat, TheHistoryIsReadWhole)
{
    const auto stored = read_whole_file(path("writer/mysql-mysql.history"));
    std::string written;
    std::vector<model::MoveKind> moves;
    for (const auto& entry : model::parse_history(stored)) {
        written += cat(model::print_entry(entry), "\n");
        if (const auto* move = std::get_if<model::MoveEntry>(&entry)) {
            EXPECT_THAT(move->unknown, IsEmpty());
            moves.push_back(move->kind);
        }
    }
    EXPECT_EQ(written, stored);
    using enum model::MoveKind;
    EXPECT_THAT(moves, ElementsAre(first, planned, failover));
}

TEST_P(StoredFormat, AHostThatWasSetOfflineStaysSo)
{
    EXPECT_EQ(
        model::parse_admin_order(attribute("slave", "admin")).kind,
        model::AdminOrder::Kind::offline);
}

TEST_P(StoredBackups, TheIncrementalOneBuildsOnTheFullOne)
{
    const auto list = copies::list_backups(store());
    ASSERT_TRUE(list) << list.error().message;
    EXPECT_THAT(list->damaged, IsEmpty());
    const auto chain = model::chain_of(list->backups, "");
    ASSERT_TRUE(chain) << chain.error().message;
    ASSERT_EQ(chain->size(), 2U);
    EXPECT_FALSE(chain->front().is_incremental());
    for (const auto& backup : *chain) {
        const auto about = read_state_file(path(cat("backups/", backup.name, "/about")));
        EXPECT_EQ(backup.host, "slave1");
        EXPECT_EQ(backup.data.compression, "zstd");
        EXPECT_EQ(backup.data.sha256, value_of(about, "sha256"));
        EXPECT_EQ(backup.position.transactions.to_text(), about.at("position"));
        EXPECT_EQ(backup.taken_at, number_of(about, "taken_at"));
    }
}

TEST_P(StoredArchive, ItsIndexIsReadWhole)
{
    const auto archive = copies::read_archive(store(), {});
    ASSERT_TRUE(archive) << archive.error().message;
    EXPECT_EQ(archive->damage, "");
    EXPECT_EQ(archive->index.cluster, attribute("writer", "backups"));
    EXPECT_THAT(archive->index.pieces, ElementsAre(Field(&model::Piece::number, 1)));
    EXPECT_THAT(
        read_whole_file(path("backups/logs/index")), testing::StartsWith(archive->index.to_text()));
}

TEST_P(StoredArchive, TheHostsKnowHowFarARestoreReaches)
{
    const auto archive = copies::read_archive(store(), {});
    const auto list = copies::list_backups(store());
    ASSERT_TRUE(archive && list);
    EXPECT_EQ(
        config::read_backup_times("mysql", path("writer")).restorable_until, archive->index.until);
    EXPECT_EQ(
        config::read_backup_times("mysql", path("slave")).backed_up_at,
        list->backups.back().taken_at);
}

TEST_P(StoredDescription, ItIsStillValid)
{
    const auto wanted = wanted_by(read_whole_file(path("cluster.conf")));
    EXPECT_THAT(wanted.errors, IsEmpty());
    EXPECT_THAT(
        wanted.description.resources, testing::Contains(Field(&model::ResourceSpec::id, "writer")));
}

auto formats_from(int first)
{
    return testing::Range(first, last_released_format + 1);
}

INSTANTIATE_TEST_SUITE_P(Of, StoredFormat, formats_from(1), testing::PrintToStringParamName());
INSTANTIATE_TEST_SUITE_P(Of, StoredBackups, formats_from(2), testing::PrintToStringParamName());
INSTANTIATE_TEST_SUITE_P(Of, StoredArchive, formats_from(3), testing::PrintToStringParamName());
INSTANTIATE_TEST_SUITE_P(Of, StoredDescription, formats_from(3), testing::PrintToStringParamName());

} // namespace
} // namespace mmm::config_tool
