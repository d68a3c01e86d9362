# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Rules of safety, each with a change of the sources that breaks it, and the tests of the usual list that notice."""
import dataclasses


@dataclasses.dataclass(frozen=True)
class Break:
    name: str
    rule: str
    noticed_by: str  # for `tests/run usual --only`
    changes: tuple  # of (file, text, what stands there instead)


def never(path, condition):
    """The change by which an `if` is never taken."""
    return path, f"if ({condition})", f"if (false && ({condition}))"


AGENT = "ocf-agent/mysql/"
PROMOTION = "lib/model/promotion/"
SIMULATION = "simulation/seeds.mariadb"

BREAKS = (
    Break("silent-host", "The proof fails while a host that may have acknowledged more is silent.",
          "model_promotion_test.",
          ((PROMOTION + "proof.cpp", "return matters ?", "return false && matters ?"),)),
    Break("unproven-replica", "A replica that has lost its relay log proves nothing.",
          "model_promotion_test.",
          ((PROMOTION + "witnesses.cpp", "if (unproven == view.rules.unproven.end())", "if (!host.empty())"),)),
    Break("second-writer", "No host is promoted while another one is writable.",
          "model_promotion_test.",
          ((PROMOTION + "obstacles.cpp", "return peer.facts && !peer.facts->read_only;", "return false;"),)),
    Break("quarantined-candidate", "A quarantined host is not promoted.",
          "model_promotion_test.",
          ((PROMOTION + "obstacles.cpp", "if (!self.quarantined)", "if (true)"),)),
    Break("relay-log", "A candidate applies its relay log before it opens.",
          "model_promotion_test.",
          ((PROMOTION + "catch_up_by_gtid.cpp", "plan_.steps.emplace_back(DrainRelayLog{});", ""),)),
    Break("demotion", "A demotion makes the server read-only.",
          "model_promotion_test.",
          (("lib/model/writer/writer_plans.cpp", "plan.steps.emplace_back(CloseForWrites{});", ""),)),
    Break("lease-without-quorum", "The writer's lease ends without quorum.",
          "model_writer_test.",
          (("lib/model/writer/writer_lease.cpp", "if (quorate || !rules_.needs_quorum)", "if (true)"),)),
    Break("killed-commit", "A commit that MariaDB confirms at a kill is noticed.",
          "model_writer_test.",
          (never("lib/model/writer/killed_commits.cpp", "has_kills && is_stalled_ && !has_replies"),)),
    Break("clients-held-back", "A writer that is cut off holds its clients back before they cancel.",
          "faults/the-writer-is-cut-off-under-a-cancelling-client",
          (("ocf-agent/mond/commit_guard.cpp", "is_cut_off_ ? hold() : release();", ""),)),
    Break("old-records", "Records that a pushed configuration has brought back prove nothing.",
          "model_promotion_test.",
          ((PROMOTION + "last_term.cpp", "rules.records == Records::outdated ||", ""),)),
    Break("forgotten-term", "A record does not count if other memory tells of a later one.",
          "model_promotion_test.",
          ((PROMOTION + "last_term.cpp", "terms.forgotten(seen)", "terms.forgotten({})"),)),
    Break("first-writer", "A host that has replicated is not the first writer of a new cluster.",
          "model_promotion_test.",
          ((PROMOTION + "last_term.cpp", "Records::none_yet &&", "Records::none_yet && false &&"),)),
    Break("unheard-node", "After a stop of all nodes, a master that may have been alone must answer.",
          "model_promotion_test.",
          ((PROMOTION + "last_term.cpp", "return matters &&", "return false && matters &&"),)),
    Break("removed-witness", "A host that was removed from the cluster remains a missing witness.",
          "model_promotion_test.",
          ((PROMOTION + "witnesses.cpp", "add(replica.host);", ""),)),
    Break("other-data", "A host that does not recognise its data is no witness.",
          "model_promotion_test.",
          ((PROMOTION + "witnesses.cpp", "return !report->second.knows_data;", "return false;"),)),
    Break("old-departure", "What a host had at an earlier absence is no bound.",
          "model_promotion_test.",
          ((PROMOTION + "witnesses.cpp", "!term.agrees_with_departure(host, had)", "false"),)),
    Break("missing-notes", "A host without notes does not vouch for its data.",
          "model_notes_test.",
          (("lib/model/notes/host_notes.cpp", "!are_missing() &&", ""),)),
    Break("former-writer", "A former writer on which the next one counted doubts its relay log after a power cut.",
          "model_notes_test.",
          (("lib/model/notes/host_notes.cpp", " && start.part != PartInTerm::replica", ""),)),
    Break("notes-or-silence", "A host that cannot write its notes does not acknowledge.",
          "model_following_test.",
          (("lib/model/following/chores.cpp", "role.cannot_keep_notes &&", "false &&"),)),
    Break("lease-is-kept", "mmm_mond closes the writer when its lease has ended.",
          SIMULATION,
          (never("ocf-agent/mond/lease_keeper.cpp", "verdict.close && !closing_.running()"),)),
    Break("record-before-opening", "The new writer is on record before its server opens.",
          SIMULATION,
          ((AGENT + "promote.cpp", "run_before<model::OpenForWrites>", "run_before<model::TakeOverEvents>"),)),
    Break("record-before-going-alone", "The writer records that it is alone before it commits alone.",
          SIMULATION,
          ((AGENT + "writer/going_alone.cpp", "term.is_alone() ? term.alone_since : wall_clock();", "{};"),
           (AGENT + "writer/going_alone.cpp", "(recorded);\n    return check_alone_is_known(call, settings);",
            "(recorded);\n    return {};"))),
    Break("quarantine", "A host with transactions that the writer lacks stays quarantined.",
          SIMULATION,
          ((AGENT + "following/follow.cpp", "log::failure(set_quarantine(resource, reason));", ""),)),
    Break("rollback", "A crashed writer rolls back what no replica has acknowledged.",
          SIMULATION,
          ((AGENT + "recovery/launch.cpp", "(settings, *recovery)", "(settings, Recovery::commit)"),)),
    Break("read-only-at-the-start", "A server is read-only from its first moment.",
          "component/mysql/test_actions.AStart.",
          ((AGENT + "server/server_process.cpp", '"--read-only=1",', ""),
           (AGENT + "server/first_statements.cpp", "SET GLOBAL read_only=ON ", "SET @nothing=1 "))),
    Break("wait-point", "A commit waits for a replica before other clients can see it.",
          "component/dialects/test_dialects.MariaDB1011.",
          (("lib/db/mariadb_server.cpp", "wait_point='AFTER_SYNC'", "wait_point='AFTER_COMMIT'"),)),
    Break("duplicate-address", "An address that another machine has is not taken.",
          "component/vip/test_duplicates.",
          (never("ocf-agent/vip/start.cpp", "*duplicate"),)),
    Break("address-before-opening", "The writer's address comes up only after the server has opened.",
          "component/vip/test_writer_of.",
          (("ocf-agent/vip/waiting.cpp", "while (!ocf::is_server_open(database))", "while (database.empty())"),)),
    Break("fencing", "fence_mmm reports success only when the host is gone.",
          "component/fence/test_fence_mmm.Off.",
          (("stonith/fence_actions.cpp", "return gone ? Exit::done", "return ended ? Exit::done"),)),
    Break("restore-checksum", "A restore refuses a file whose checksum differs.",
          "component/copies/test_restores.OfMariadb.",
          (never("lib/tools/copies/stored_stream.cpp", "!file.sha256.empty() && passed.sha256 != file.sha256"),)),
    Break("restore-of-another-cluster", "A restore refuses the backup of another cluster.",
          "model_copies_test.",
          (("lib/tools/model/copies/cluster_restore_plan.cpp", "mark.empty() || contains(marks, mark)", "true"),)),
    Break("clone-over-the-writer", "A clone does not replace the writer's data.",
          "mmm_clone_test.",
          (never("lib/tools/model/copies/clone_plan.cpp", "host->promoted"),)),
    Break("rebuild-of-errant-writes", "The cluster rebuilds no host that has confirmed transactions of its own.",
          "mmm_clone_test.",
          (never("lib/tools/model/copies/rebuild_plan.cpp", "has_more_than_writer(at)"),)),
)
