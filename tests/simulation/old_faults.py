# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Faults that this project has had, as changes that bring them back: sharp tries whether the simulation finds each."""
import dataclasses


@dataclasses.dataclass(frozen=True)
class OldFault:
    name: str
    what: str
    changes: tuple  # of (file, text, what stands there instead)


PLAN = "lib/model/promotion/catch_up_by_gtid.cpp"
PROOF = "lib/model/promotion/proof.cpp"
START = "ocf-agent/mysql/start.cpp"
PROMOTE = "ocf-agent/mysql/promote.cpp"
NOTIFY = "ocf-agent/mysql/notify.cpp"
MONITOR = "ocf-agent/mysql/monitor.cpp"

OLD_FAULTS = (
    OldFault(
        "failed-promotion-is-followed",
        "the notification after a refused promotion is believed, replicas set themselves apart, and the next try leaves them out",
        ((NOTIFY, "if (wait_for_opening(call, writer, Deadline::after(opening_budget))) {", "if (!writer.empty()) {"),
         (PLAN, "return record &&\n", "return record && record->writer.empty() &&\n"),
         (PROMOTE, "if (read_agent_state(resource).writer != call.environment.node) {", "if (resource.empty()) {"),
         (PROMOTE, "if (outcome.code != ocf::ExitCode::success) {", "if (resource.empty()) {"))),
    OldFault(
        "numbers-are-given-again",
        "new transactions get the GTIDs of lost ones, and a replica that still has these takes them for the same",
        ((PLAN, "return rules_.has_lost_own &&", "return self_.name.empty() &&"),)),
    OldFault(
        "closed-server-logs-as-the-writer",
        "FLUSH TABLES on the other master takes the number of the writer's next transaction, and replication stops",
        (("lib/model/gtid/closed_domain.cpp",
          "return domain < domains_of_writers && is_closed_domain(closed, server_id) ? closed : domain;",
          "return closed == 0 ? closed : domain;"),)),
    OldFault(
        "long-statement-fails-a-promotion",
        "a promotion that takes long fails, the server is restarted, and the statement begins anew",
        ((PROMOTE, "return work ? put_off(call, settings, server, **work) : failed(work.error());",
          'return failed(work ? Error{Errc::timeout, "it takes long"} : work.error());'),
         (PROMOTE, "if (const auto work = model::find_unapplied(*facts, wall_clock())) {",
          "if (const auto work = std::optional<model::HostProgress>()) {"))),
    OldFault(
        "rolled-back-writes-count-as-executed",
        "own writes that a crash has taken back are noted as applied, over the ring, and are never fetched again",
        (("lib/model/gtid/mariadb_gtid.cpp", "if (last.server == server && logged", "if (server == 0 && logged"),)),
    OldFault(
        "lost-relay-log-counts",
        "what a replica had acknowledged before a power cut, and not synced, is not missed",
        (("lib/model/notes/power_loss.cpp", "if (!needs_acknowledgements(", "if (self.facts || !needs_acknowledgements("),)),
    OldFault(
        "opens-before-commits-wait",
        "the first commits of a new writer wait for nobody",
        ((PLAN, "if (self_.facts->semi_sync.available) {\n            plan_.steps.emplace_back(RequireAcknowledgement",
          "if (stopped_ && !stopped_) {\n            plan_.steps.emplace_back(RequireAcknowledgement"),
         (MONITOR, "if (model::acknowledgement_is_as_wanted(", "if (!facts.read_only || model::acknowledgement_is_as_wanted("),
         ("lib/model/writer/writer_plans.cpp", "if (semi_sync.available && !semi_sync.source_enabled) {",
          "if (semi_sync.available && semi_sync.source_enabled && self.name.empty()) {"))),
    OldFault(
        "old-departure-counts",
        "what a host had when it left once is taken for what it has at most, although it has been back",
        ((START, "if (auto forgotten = memory.forget_departure(node, deadline); !forgotten) {",
          "if (Result<> forgotten; !forgotten) {"),)),
    OldFault(
        "silent-hosts-are-ignored",
        "a master is promoted while a host that may have acknowledged more does not answer",
        ((PROOF, "if (host != self_.name && !answered(peers_, host)) {", "if (host.empty()) {"),)),
    OldFault(
        "nothing-is-rolled-back",
        "a crashed writer keeps what nobody had acknowledged, and is set apart",
        ((START, "launch_server(settings, recovery);\n    return pid", "launch_server(settings, Recovery::commit);\n    return pid"),)),
    OldFault(
        "relay-log-is-left-behind",
        "a master opens before it has applied what it had received",
        ((PLAN, "        apply_received();\n        fetch_missing();", "        fetch_missing();"),
         (PLAN, "plan_.steps.emplace_back(DrainRelayLog{});", ""))),
    OldFault(
        "missed-notification",
        "a replica that nobody told of the new writer does not ask",
        ((MONITOR, "if (!has_to_look_for_writer(call, self, state)) {",
          "if (has_to_look_for_writer(call, self, state) || !state.writer.empty()) {"),)),
    OldFault(
        "masters-take-turns",
        "each master refuses its promotion, because the other one was stopped when it had refused",
        (("ocf-agent/mysql/stop.cpp", "const auto had = pid ? last_word(call, settings, *pid) : std::nullopt;",
          "const auto had = pid ? std::nullopt : last_word(call, settings, 0);"),
         (PROMOTE, "!may_learn_more(call.environment, *inputs) || patience.passed()", "patience.passed()"))),
    OldFault(
        "untold-move",
        "a writer whose recording process was killed is never followed",
        ((MONITOR, "            finish_record(call);\n", ""),)),
    OldFault(
        "forgotten-writer",
        "a new writer that loses its power within seconds does not know that it was one",
        (("lib/node/binlog_archive.cpp",
          '{gap_key, has_left_out ? "1" : ""}},\n        Lasting::durable);', '{gap_key, has_left_out ? "1" : ""}});'),)),
    OldFault(
        "nobody-to-ask",
        "a former writer of MySQL that is back while the new one is away keeps what nobody had acknowledged, and is set apart",
        ((START, "return move && move->durability == model::Durability::lossless ?", "return move && move->writer.empty() ?"),)),
    OldFault(
        "lease-ends-with-pacemaker",
        "mmm_mond ends with the executor while a promotion goes on, and nobody closes that writer",
        (("ocf-agent/mond/lease_keeper.cpp", "return may_open || lease_ || guards();", "return lease_ && (may_open || guards());"),)),
)
