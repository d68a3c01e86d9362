// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/saved_text.h"
#include "lib/base/text.h"
#include "lib/config/option_file.h"
#include "lib/tools/adapters/mmm_config_file.h"
#include "lib/tools/model/mmm_files/typed_value.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

namespace mmm::config {

namespace {

using model::mmm_blanks;
using model::MmmSection;

/// Pacemaker supports no more nodes.
constexpr int most_hosts = 32;

bool is_name(std::string_view text)
{
    constexpr std::string_view letters =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-";
    return !text.empty() && text.find_first_not_of(letters) == std::string_view::npos;
}

/// Nodes are often named with their domain. MMM takes no such name, so its own files have none.
bool is_name_with_domain(std::string_view text, std::string_view file)
{
    const bool is_of_mmm = file.substr(file.rfind('/') + 1).starts_with("mmm_");
    const auto labels = split(text, ".");
    return !is_of_mmm && join(labels, ".") == text && std::ranges::all_of(labels, is_name);
}

using model::shown;

/// "<host db1>", "<check mysql/>" or "</host>".
struct Tag {
    std::string_view word;
    std::string_view name;
    bool closing = false;
    bool empty = false;
};

/// Why a directive's value is hardly what its author means; empty when nothing looks like it. MMM
/// takes all of the line.
std::string_view what_is_odd(std::string_view value)
{
    if (model::without_comment(value) != value) {
        return "a comment after it";
    }
    if (const auto look_alike = find_look_alike(value); !look_alike.empty()) {
        return look_alike;
    }
    if (value.starts_with("= ")) {
        return "a \"=\" in front of it";
    }
    if (value.size() > 1 && value.front() == value.back() &&
        (value.front() == '"' || value.front() == '\'')) {
        return "quotes around it";
    }
    return {};
}

/// Why a line that is no directive looks like one.
std::string_view why_no_directive(std::string_view name, bool has_value)
{
    if (!is_name(name)) {
        const auto look_alike = find_look_alike(name);
        return !look_alike.empty()  ? look_alike
               : name.contains('=') ? "a \"=\" in place of a blank"
                                    : std::string_view{};
    }
    return has_value ? std::string_view{} : "no value";
}

std::optional<Tag> parse_tag(std::string_view line, std::string_view file)
{
    if (line.size() < 3 || line.front() != '<' || line.back() != '>') {
        return std::nullopt;
    }
    auto inner = line.substr(1, line.size() - 2);
    Tag tag;
    if (inner.front() == '/') {
        tag.closing = true;
        tag.word = trim(inner.substr(1));
        return is_name(tag.word) ? std::optional(tag) : std::nullopt;
    }
    if (inner.back() == '/') {
        tag.empty = true;
        inner.remove_suffix(1);
    }
    inner = trim(inner);
    const auto blank = std::min(inner.find_first_of(mmm_blanks), inner.size());
    tag.word = inner.substr(0, blank);
    tag.name = trim(inner.substr(blank));
    const bool is_named_well =
        tag.name.empty() || is_name(tag.name) ||
        ((tag.word == "host" || tag.word == "server") && is_name_with_domain(tag.name, file));
    return is_name(tag.word) && is_named_well ? std::optional(tag) : std::nullopt;
}

class Parser {
public:
    Parser(const std::string& file, const MmmInclude& include, MmmFileContents& into)
        : file_(file)
        , include_(include)
        , into_(into)
    {
    }

    void parse(std::string_view text)
    {
        while (!text.empty() && !ended_) {
            const auto end = std::min(text.find('\n'), text.size());
            ++line_;
            const auto line = text.substr(0, end);
            read_line(line);
            if (!std::exchange(included_, false) && !ended_) {
                into_.text += cat(line, "\n");
            }
            text.remove_prefix(std::min(end + 1, text.size()));
        }
        if (in_section_ && !ended_) {
            into_.text += cat("</", word_, ">\n");
            into_.warnings.push_back(
                cat("the section that begins on line ",
                    opened_,
                    " of '",
                    file_,
                    "' is not closed; the rest of the file was read as part of that section"));
        }
    }

private:
    [[nodiscard]] std::string place_without_mark() const
    {
        return cat("in '", file_, "' on line ", line_);
    }

    [[nodiscard]] std::string place() const { return cat(place_without_mark(), "!"); }

    void wrong_line(std::string_view cause)
    {
        into_.errors.push_back(
            cat("Invalid config line in file '",
                file_,
                "' on line ",
                line_,
                "!",
                cause.empty() ? "" : cat(" It has ", cause)));
    }

    void read_line(std::string_view whole)
    {
        const auto line = trim(whole, mmm_blanks);
        // "mmm_config new" joins MMM's files, each behind a comment with its path.
        is_from_mmm_ = is_from_mmm_ || (line.starts_with("# /") && line.contains("/mmm_") &&
                                        line.ends_with(".conf"));
        const bool is_of_server = in_section_ && section_ == MmmSection::server;
        if (line.empty() || line.front() == '#' || (is_of_server && line.front() == ';')) {
            return;
        }
        if (line.front() == '<') {
            read_tag(is_ours_ ? model::without_comment(line) : line);
        } else {
            // A name with a blank behind it has an empty value.
            const bool has_value = mmm_blanks.contains(whole.back()) ||
                                   line.find_first_of(mmm_blanks) != std::string_view::npos;
            read_directive(line, has_value);
        }
    }

    /// What follows belongs to the section all the same, and needs no message of its own.
    void wrong_tag(std::string_view line)
    {
        const auto end = line.find('>');
        const auto inner = trim(line.substr(1, std::min(end, line.size()) - 1), mmm_blanks);
        const auto word = inner.substr(0, inner.find_first_of(mmm_blanks));
        const auto* kind = model::find_mmm_section(word);
        const bool opens = kind != nullptr && !in_section_ && !inner.ends_with('/');
        const auto look_alike = find_look_alike(line);
        if (!look_alike.empty()) {
            wrong_line(look_alike);
        } else if (end != std::string_view::npos && trim(line.substr(end + 1)).starts_with('#')) {
            wrong_line("a comment after the tag");
        } else if (opens && kind->named && end == line.size() - 1) {
            wrong_line("a name of other characters than letters, digits, \"_\" and \"-\"");
        } else {
            wrong_line({});
        }
        if (opens) {
            in_section_ = true;
            known_ = false;
            opened_ = line_;
        }
    }

    void read_tag(std::string_view line)
    {
        const auto tag = parse_tag(line, file_);
        if (!tag) {
            wrong_tag(line);
        } else if (tag->closing) {
            close();
        } else if (in_section_) {
            into_.errors.push_back(cat("Invalid section ", shown(tag->word), " ", place()));
            nested_ += tag->empty ? 0 : 1;
        } else {
            open(*tag);
        }
    }

    void close()
    {
        if (nested_ > 0) {
            --nested_;
        } else if (in_section_) {
            in_section_ = false;
        } else {
            // MMM stops reading here without a word.
            ended_ = true;
            into_.warnings.push_back(
                cat("what follows line ",
                    line_,
                    " of '",
                    file_,
                    "' is ignored, as MMM did: that line closes a section that was never opened"));
        }
    }

    void open(const Tag& tag)
    {
        const auto* kind =
            is_ours_ || tag.word != "server" ? model::find_mmm_section(tag.word) : nullptr;
        known_ = kind != nullptr && kind->named == !tag.name.empty();
        if (kind == nullptr) {
            into_.errors.push_back(cat("Invalid section ", shown(tag.word), " ", place()));
        } else if (!known_) {
            const auto* fault = kind->named ? "No section name specified for named section "
                                            : "Section name specified for unique section ";
            into_.errors.push_back(cat(fault, kind->word, " ", place()));
        } else {
            section_ = kind->section;
            word_ = std::string(tag.word);
            name_ = std::string(tag.name);
            add({}, {});
            check_new_section();
        }
        in_section_ = !tag.empty;
        told_stray_ = false;
        opened_ = line_;
    }

    /// MMM's files override each other's lines on purpose, and cluster.conf may be made of them.
    [[nodiscard]] bool refuses_repeats() const { return is_ours_ && !is_from_mmm_; }

    void check_new_section()
    {
        const auto tag = cat("<", word_, name_.empty() ? "" : " ", name_, ">");
        const auto [first, is_new] = first_lines_.try_emplace(tag, line_);
        if (!is_new && refuses_repeats()) {
            into_.errors.push_back(formatted(
                "The section {} already begins on line {}; merge the two, or correct the name, {}",
                tag,
                first->second,
                place()));
        }
        hosts_ += is_new && section_ == MmmSection::host && name_ != "default" ? 1 : 0;
        if (hosts_ > most_hosts) {
            into_.errors.push_back(formatted(
                "A cluster can have at most {} hosts, and there is one more {}",
                most_hosts,
                place()));
            ended_ = true;
        }
    }

    /// False if the section has that directive already, with another value.
    bool check_new_directive(std::string_view name, std::string_view value)
    {
        const auto key = cat(in_section_ ? opened_ : 0, " ", name);
        const auto [first, is_new] = first_values_.try_emplace(key, line_, std::string(value));
        if (is_new || first->second.second == value) {
            return true;
        }
        const auto type =
            model::find_mmm_directive(in_section_ ? section_ : MmmSection::top, name)->type;
        const bool is_list = type == model::MmmType::addresses || type == model::MmmType::names;
        into_.errors.push_back(formatted(
            "The value of {} contradicts line {}; {}, {}",
            name,
            first->second.first,
            is_list ? "put all items on one line" : "keep one of the two",
            place()));
        return false;
    }

    void read_directive(std::string_view line, bool has_value)
    {
        const auto end =
            std::min(line.find_first_of(cat(mmm_blanks, is_ours_ ? "=" : "")), line.size());
        const auto name =
            is_ours_ ? to_lower(line.substr(0, end)) : std::string(line.substr(0, end));
        const bool has_sign = line.substr(end).starts_with('=');
        const auto value = trim(line.substr(end + (has_sign ? 1 : 0)), mmm_blanks);
        has_value = has_value || has_sign;
        const auto section = in_section_ ? section_ : MmmSection::top;
        if (section == MmmSection::server && known_) {
            read_server_option(
                name,
                has_value && (has_sign || !value.empty()) ? value : "ON",
                has_sign || value.starts_with('='));
        } else if (!is_name(name) || !has_value) {
            wrong_line(why_no_directive(name, has_value));
        } else if (!in_section_ && name == "include") {
            const auto odd = what_is_odd(value);
            if (odd.empty()) {
                included_ = true;
                include_(value, file_, line_, into_);
            } else {
                into_.errors.push_back(cat(odd_value(name, odd), place()));
            }
        } else if (!in_section_ && model::find_mmm_section(name) != nullptr) {
            tell_bare_section(name, value);
        } else if (in_section_ && (!known_ || nested_ > 0)) {
            return; // its section has been told already
        } else if (const auto* row = model::find_mmm_directive(section, name); row == nullptr) {
            tell_unknown(name);
        } else {
            read_value(*row, value);
        }
    }

    /// As my.cnf has it. The server itself is asked whether it knows the name and the value.
    void read_server_option(std::string name, std::string_view text, bool has_sign)
    {
        std::ranges::replace(name, '-', '_');
        const auto written = text.starts_with("= ") || text == "=" ? trim(text.substr(1)) : text;
        auto groups = parse_option_file(cat("[server]\nvalue=", written)).value_or({});
        const auto value = written.starts_with('#') && !has_sign ? "ON" : groups["server"]["value"];
        const bool has_quotes = written.starts_with('"') || written.starts_with('\'');
        if (!std::ranges::all_of(split(name, "."), is_name) || name.empty()) {
            wrong_line(find_look_alike(name));
        } else if (
            has_quotes && value.starts_with(written.front()) &&
            !written.substr(1).starts_with('\\')) {
            // The server would take the quote for a part of the value.
            wrong_line("a quote that is not closed at the end of the value");
        } else if (const auto look_alike = find_look_alike(value); !look_alike.empty()) {
            wrong_line(look_alike);
        } else if (model::is_clusters_option(name.substr(name.starts_with("loose_") ? 6 : 0))) {
            into_.errors.push_back(
                cat("The cluster itself sets ", name, "; remove that setting ", place()));
        } else {
            add(name, value);
        }
    }

    /// Where the tag in front of a section is missing, all of its lines are wrong: one tells.
    void tell_unknown(std::string_view name)
    {
        const bool is_stray =
            !in_section_ &&
            std::ranges::any_of(model::mmm_directives(), [name](const model::MmmDirective& row) {
                return row.name == name;
            });
        if (!is_stray || !told_stray_) {
            into_.errors.push_back(cat(
                "Unknown variable ",
                shown(name),
                " ",
                place(),
                is_stray ? " It belongs in a section, but this line is outside any section" : ""));
        }
        told_stray_ = told_stray_ || is_stray;
    }

    /// "host db1" without brackets is how MMM 1 wrote sections.
    void tell_bare_section(std::string_view word, std::string_view name)
    {
        if (model::find_mmm_section(word)->named && is_name(name)) {
            into_.mmm1 = into_.mmm1.line == 0 ? model::MmmPlace{file_, line_} : into_.mmm1;
        }
        into_.errors.push_back(
            cat("'", word, "' should be a section instead of a variable ", place()));
    }

    static std::string odd_value(std::string_view name, std::string_view odd)
    {
        return cat("The value of ", name, " has ", odd, ", which MMM reads as part of the value, ");
    }

    void read_typed_value(const model::MmmDirective& row, std::string_view text)
    {
        const auto typed = model::read_typed_value(row, text);
        const auto look_alike =
            typed && row.taken_over ? find_look_alike(typed->value) : std::string_view();
        if (!typed || !look_alike.empty()) {
            into_.errors.push_back(
                cat("The value of ",
                    row.name,
                    " ",
                    typed ? cat("has ", look_alike) : typed.error().message,
                    ", ",
                    place()));
            return;
        }
        for (const auto& each : into_.assignments) { // an included file may have it
            if (row.is_ours && !in_section_ && each.directive == row.name) {
                first_values_.try_emplace(cat("0 ", row.name), each.line, each.value);
            }
        }
        if ((row.is_ours || refuses_repeats()) && !check_new_directive(row.name, typed->value)) {
            return;
        }
        add(row.name, typed->value);
        if (!typed->port.empty()) {
            add("mysql_port", typed->port);
        }
    }

    void read_value(const model::MmmDirective& row, std::string_view value)
    {
        // A password may have any characters, so it is never changed.
        if (is_ours_ && !model::is_mmm_secret(row.name)) {
            read_typed_value(row, value);
            return;
        }
        if (refuses_repeats() && !check_new_directive(row.name, value)) {
            return;
        }
        const auto odd = row.taken_over ? what_is_odd(value) : std::string_view{};
        if (odd.empty()) {
            add(row.name, value);
        } else if (model::is_mmm_secret(row.name)) {
            into_.warnings.push_back(cat(odd_value(row.name, odd), place_without_mark()));
            add(row.name, value);
        } else {
            into_.errors.push_back(cat(odd_value(row.name, odd), place()));
        }
    }

    void add(std::string_view directive, std::string_view value)
    {
        const bool top = !in_section_ && !directive.empty();
        into_.assignments.push_back(
            {.section = top ? MmmSection::top : section_,
             .section_name = top ? std::string{} : name_,
             .directive = std::string(directive),
             .value = std::string(value),
             .file = file_,
             .line = line_});
    }

    const std::string& file_;
    const MmmInclude& include_;
    MmmFileContents& into_;
    bool is_ours_ = model::is_description(file_);
    int line_ = 0;
    int opened_ = 0; ///< line of the section's beginning
    int nested_ = 0; ///< sections inside the section, which MMM does not know
    bool in_section_ = false;
    bool known_ = true; ///< the section may be there
    bool ended_ = false;
    bool is_from_mmm_ = false;
    int hosts_ = 0;
    std::map<std::string, int> first_lines_; ///< of the sections
    std::map<std::string, std::pair<int, std::string>> first_values_;
    bool included_ = false;   ///< another file stands for the line
    bool told_stray_ = false; ///< a line of a section whose beginning is missing
    MmmSection section_ = MmmSection::top;
    std::string word_; ///< of the section's tag
    std::string name_;
};

} // namespace

void parse_mmm_config(
    std::string_view text,
    const std::string& file,
    const MmmInclude& include,
    MmmFileContents& into)
{
    const auto plain = plain_text(text);
    if (!plain) {
        into.errors.push_back(cat("could not read '", file, "': ", plain.error().message));
        return;
    }
    Parser(file, include, into).parse(*plain);
}

} // namespace mmm::config
