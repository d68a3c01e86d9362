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
DECIDE = "lib/model/promotion/decide.cpp"
PROMOTE = "ocf-agent/mysql/promote.cpp"
AGENT = "ocf-agent/mysql/"
GUARD = "ocf-agent/mond/commit_guard.cpp"

OLD_FAULTS = (
    OldFault(
        "forecast-reads-too-little",
        "the forecast lacks admin_epoch and the hosts' notes, and promises a failover that the agent refuses",
        (("lib/tools/model/control/remembered_rules.cpp", "stored.epoch = unlisted.epoch;",
          "stored.epoch.last_term = unlisted.epoch.last_term;"),
         ("lib/tools/model/control/remembered_rules.cpp", "without_lost(unlisted.notes, lost)", "{}"))),
    OldFault(
        "cancelled-commit-is-not-recorded",
        "MariaDB confirms a commit that its client cancels, and the other master is promoted without it",
        ((GUARD, "mysql::record_killed_commits(call, settings_);", "Result<bool>(true);"),)),
    OldFault(
        "clients-are-not-held-back",
        "a writer that is cut off confirms the commits that its clients cancel",
        ((GUARD, "is_cut_off_ || replicas_.is_silent() || awaits_demotion() ? hold() : release();", "release();"),
         (GUARD, "if (can_hold_ && mysql::hold_clients(", "if (false && mysql::hold_clients("))),
    OldFault(
        "failed-promotion-is-followed",
        "the notification after a refused promotion is believed, replicas set themselves apart, and the next try leaves them out",
        ((AGENT + "following/next_writer.cpp", "if (wait_for_opening(call, writer, Deadline::after(opening_budget))) {",
          "if (!writer.empty()) {"),
         (PLAN, "return record &&\n", "return record && record->writer.empty() &&\n"),
         (PROMOTE, "if (read_agent_state(resource).role.writer != call.environment.node) {", "if (resource.empty()) {"),
         (PROMOTE, "if (outcome.code != ocf::ExitCode::success) {", "if (resource.empty()) {"))),
    OldFault(
        "numbers-are-given-again",
        "new transactions get the GTIDs of lost ones, and a replica that still has these takes them for the same",
        ((PLAN, "return (rules_.has_lost_own ||", "return self_.name.empty() && (rules_.has_lost_own ||"),)),
    OldFault(
        "closed-server-logs-as-the-writer",
        "FLUSH TABLES on the other master takes the number of the writer's next transaction, and replication stops",
        (("lib/model/gtid/closed_domain.cpp",
          "return domain < domains_of_writers && is_closed_domain(closed, server_id) ? closed : domain;",
          "return closed == 0 ? closed : domain;"),)),
    OldFault(
        "long-statement-fails-a-promotion",
        "a promotion that takes long fails, the server is restarted, and the statement begins anew",
        ((PROMOTE, "return work ? put_off_closed(call, settings, server, **work)",
          'return work ? promotion_failed(Error{Errc::timeout, "it takes long"})'),
         (PROMOTE, "return put_off_or_fail(call, settings, server, plan, error);", "return promotion_failed(error);"))),
    OldFault(
        "rolled-back-writes-count-as-executed",
        "own writes that a crash has taken back are noted as applied, over the ring, and are never fetched again",
        (("lib/model/gtid/mariadb_gtid.cpp", "if (last.server == server && logged", "if (server == 0 && logged"),)),
    OldFault(
        "lost-relay-log-counts",
        "what a replica had acknowledged before a power cut, and not synced, is not missed",
        (("lib/model/promotion/witnesses.cpp", "if (unproven == view.rules.unproven.end()) {", "if (!host.empty()) {"),)),
    OldFault(
        "opens-before-commits-wait",
        "the first commits of a new writer wait for nobody",
        (("lib/model/promotion/verdict.cpp", "if (view_.self.facts->semi_sync.available) {", "if (view_.self.name.empty()) {"),
         (AGENT + "writer/writers_chores.cpp", "if (change == Change::none ||",
          "if (!facts.read_only || change == Change::none ||"),
         ("lib/model/writer/writer_plans.cpp", "if (semi_sync.available && !semi_sync.source_enabled) {",
          "if (semi_sync.available && semi_sync.source_enabled && self.name.empty()) {"))),
    OldFault(
        "old-departure-counts",
        "what a host had when it left once is taken for what it has at most, although it has been back",
        (("ocf-agent/mysql/memory/homecoming.cpp", "RETURN_IF_ERROR(memory.forget_departure(node, deadline));", ""),)),
    OldFault(
        "silent-hosts-are-ignored",
        "a master is promoted while a host that may have acknowledged more does not answer",
        ((PROOF, "return matters ? std::optional(", "return matters && host.empty() ? std::optional("),)),
    OldFault(
        "nothing-is-rolled-back",
        "a crashed writer keeps what nobody had acknowledged, and is set apart",
        (("ocf-agent/mysql/recovery/launch.cpp", "launch_server(settings, *recovery)", "launch_server(settings, Recovery::commit)"),)),
    OldFault(
        "relay-log-is-left-behind",
        "a master opens before it has applied what it had received",
        ((PLAN, "        apply_received();\n        fetch_missing();", "        fetch_missing();"),
         (PLAN, "plan_.steps.emplace_back(DrainRelayLog{});", ""))),
    OldFault(
        "missed-notification",
        "a replica that nobody told of the new writer does not ask",
        ((AGENT + "following/reconcile.cpp", "if (!has_to_look_for_writer(self, state)) {",
          "if (has_to_look_for_writer(self, state) || !state.role.writer.empty()) {"),)),
    OldFault(
        "masters-take-turns",
        "each master refuses its promotion, because the other one was stopped when it had refused",
        (("ocf-agent/mysql/stop.cpp", "const auto had = pid ? last_word(call, settings, *pid) : std::nullopt;",
          "const auto had = pid ? std::nullopt : last_word(call, settings, 0);"),
         (DECIDE, "(!is_all_read || may_learn_more(inputs, transition))", "(may_wait || may_learn_more(inputs, transition))"))),
    OldFault(
        "untold-move",
        "a writer whose recording process was killed is never followed",
        (("ocf-agent/mysql/monitor_look.cpp", "        finish_telling(call);\n", ""),)),
    OldFault(
        "forgotten-writer",
        "a new writer that loses its power within seconds does not know that it was one",
        (("lib/node/note_store.cpp", "values, Lasting::durable)", "values)"),)),
    OldFault(
        "unread-memory-counts-as-empty",
        "a doubt that the promotion could not read from the cluster is taken for no doubt",
        ((AGENT + "promotion/promotion.cpp", "        doubt_those_with_less(most_held, *inputs);",
          "        inputs->unread_memory.clear();\n        doubt_those_with_less(most_held, *inputs);"),)),
    OldFault(
        "nobody-to-ask",
        "a former writer of MySQL that is back while the new one is away keeps what nobody had acknowledged, and is set apart",
        (("ocf-agent/mysql/recovery/roll_back.cpp", "model::needs_proof(term->durability) ?", "term->writer.empty() ?"),)),
    OldFault(
        "lease-ends-with-pacemaker",
        "mmm_mond ends with the executor while a promotion goes on, and nobody closes that writer",
        (("ocf-agent/mond/lease_keeper.cpp", "return may_open || lease_ || guards();", "return lease_ && (may_open || guards());"),)),
)
