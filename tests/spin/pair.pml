// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Two masters and a quorum device, with durability=lossless and without_replica=continue. Each node
// has its own copy of the CIB. The comments name the function that a step stands for.
//
// One commit is watched. A client may make it at any moment, so it stands for each commit.

// The rules. With -DWITHOUT=NAME one of them is taken out.
#define RULE_RECORD_BEFORE_OPENING 1    // the term is on record before the server opens
#define RULE_MARK_BEFORE_GOING_ALONE 2  // the term says "alone" before commits stop waiting
#define RULE_ALONE_AFTER_FENCING 3      // ...and the other node has that mark, or is fenced
#define RULE_ALONE_NEEDS_THE_WRITER 4   // after such a term only its writer is a witness
#define RULE_WAIT_BEFORE_UNMARKING 5    // commits wait again before the mark goes
#define RULE_COPY_BEFORE_UNMARKING 6    // ...and the replica has all earlier ones
#define RULE_UNHEARD_NODE 7             // a node that has booted does not trust its copy
#define RULE_CURRENT_BY_FOLLOWING 8     // ...until it has followed a writer: joining is not enough
#define RULE_ADMIN_EPOCH 9              // each record raises admin_epoch
#define RULE_PROMOTION_AFTER_FENCING 10 // Pacemaker fences a lost node before it promotes
#define RULE_OPENING_SET 11             // a candidate has all that the last term began with
#define RULE_FOLLOW_THE_RECORD 12       // a host follows only the writer of the last term on record
#ifndef WITHOUT
#define WITHOUT 0
#endif
#define keeps(rule) (WITHOUT != rule)

// The bounds of the search. Fencing does not count as a fault.
#ifndef FAULTS
#define FAULTS 3
#endif
#ifndef PROMOTIONS
#define PROMOTIONS 3
#endif
#ifndef MARKS
#define MARKS 1
#endif

#define EPOCHS_OF_A_TERM 20 // more than all amendments of a history
#define other (1 - me)

// Each master has its own attribute mmm-writer.
typedef Cib {
    byte admin_epoch;
    byte term[2];
    bool alone[2];
    bool opened_with_commit[2];
    bool peer_absent[2] // the other master was away at the opening, and has not announced its return
}

mtype = { stopped, closed, proven, recorded, writer }

Cib cib[2];
#ifdef LATE_DISK
Cib disk[2];       // Pacemaker writes its file a little later
#endif
mtype role[2];     // of the server; a host that loses its power boots at once, and may then wait for ever
bool are_joined;   // one membership: a change reaches both copies
bool has_fenced[2];
bool is_current[2]; // mmm-current, which ends with the node's Pacemaker

bool follows[2];
bool opens_alone[2];
bool must_record[2];
bool may_mark[2];
bool commits_alone[2];

// On the host's disk
byte noted_term[2];
bool is_last[2];   // the host has followed nobody since its own term
bool has_commit[2];

bool is_confirmed;
byte faults, promotions, marks;

#define is_promoted(n) (role[n] == proven || role[n] == recorded || role[n] == writer)
#define other_answers (are_joined && role[other] != stopped)
#define last_term (cib[me].term[0] > cib[me].term[1] -> cib[me].term[0] : cib[me].term[1])

// is_record_safe()
#define is_record_safe (are_joined || has_fenced[me] || !keeps(RULE_ALONE_AFTER_FENCING))

// prove_completeness(), find_unheard_node(). Of two terms with one number either may count.
#define trusts_its_copy (is_current[me] || !keeps(RULE_UNHEARD_NODE))
#define was_last_writer (cib[me].term[me] == last_term && (is_last[me] || cib[me].peer_absent[me]))
#define has_opening_set (has_commit[me] || !cib[me].opened_with_commit[other] || !keeps(RULE_OPENING_SET))
#define was_only_replica (cib[me].term[other] == last_term && has_opening_set && \
    (!cib[me].alone[other] || !keeps(RULE_ALONE_NEEDS_THE_WRITER)))
#define has_proof (other_answers || (trusts_its_copy && (was_last_writer || was_only_replica)))

#define copy(to, from) \
    to.admin_epoch = from.admin_epoch; \
    to.opened_with_commit[0] = from.opened_with_commit[0]; to.opened_with_commit[1] = from.opened_with_commit[1]; \
    to.term[0] = from.term[0]; to.alone[0] = from.alone[0]; to.peer_absent[0] = from.peer_absent[0]; \
    to.term[1] = from.term[1]; to.alone[1] = from.alone[1]; to.peer_absent[1] = from.peer_absent[1]

// TermStore::record(), raised(). A node that is cut off changes only its own copy.
inline publish(step) {
    cib[me].admin_epoch = cib[me].admin_epoch + (keeps(RULE_ADMIN_EPOCH) -> step : 0);
    if
    :: are_joined -> copy(cib[other], cib[me])
    :: else
    fi
}

inline record_term() {
    noted_term[me] = (last_term > noted_term[me] -> last_term : noted_term[me]) + 1;
    is_last[me] = true;
    cib[me].term[me] = noted_term[me];
    cib[me].opened_with_commit[me] = has_commit[me];
    cib[me].alone[me] = opens_alone[me];
    cib[me].peer_absent[me] = opens_alone[me];
    publish(EPOCHS_OF_A_TERM);
    must_record[me] = false; opens_alone[me] = false
}

inline fall_to(n, lower_role) {
    role[n] = lower_role;
    follows[0] = false; follows[1] = false;
    opens_alone[n] = false; must_record[n] = false;
    may_mark[n] = false; commits_alone[n] = false
}

inline power_off(n) {
    fall_to(n, stopped);
#ifdef LATE_DISK
    copy(cib[n], disk[n]);
#endif
    are_joined = false; has_fenced[n] = false; is_current[n] = false
}

#define tell(what) printf("M%d ", me + 1); printf(what); printf("\n")

proctype node(bit me) {
end:
    do
    // Faults
    :: d_step { faults < FAULTS -> tell("loses its power"); faults++; power_off(me) }
    :: d_step { role[me] != stopped && faults < FAULTS ->
        tell("loses its server"); faults++; fall_to(me, stopped) }
    :: d_step { are_joined && faults < FAULTS ->
        tell("is cut off"); faults++; are_joined = false; follows[0] = false; follows[1] = false }

    // Corosync and Pacemaker. The device may give its vote to either node at any time, and the node
    // that loses it notices that late. So each node may act as if it had quorum, or wait.
    :: d_step { !are_joined && !has_fenced[me] ->
        tell("fences the other node"); power_off(other); has_fenced[me] = true }
#ifdef LATE_DISK
    :: d_step { tell("writes cib.xml"); copy(disk[me], cib[me]) }
#endif
    // With equal admin_epoch either copy may win, since any other change raises the lesser number, epoch.
    :: d_step { !are_joined && cib[me].admin_epoch >= cib[other].admin_epoch ->
        tell("joins the other node, and its own copy wins");
        copy(cib[other], cib[me]);
        are_joined = true; has_fenced[0] = false; has_fenced[1] = false }
    :: d_step { is_promoted(me) -> tell("is demoted"); fall_to(me, closed) }

    // announce_return()
    :: d_step { role[me] == stopped && (are_joined || has_fenced[me]) ->
        tell("starts its server");
        role[me] = closed;
        if
        :: cib[me].peer_absent[other] && cib[me].term[other] == last_term -> cib[me].peer_absent[other] = false; publish(1)
        :: else
        fi }

    // become_writer(). The candidate fetches what an answering master has.
    :: d_step { role[me] == closed && promotions < PROMOTIONS && has_proof &&
                (are_joined -> !is_promoted(other) : has_fenced[me] || !keeps(RULE_PROMOTION_AFTER_FENCING)) ->
        tell("passes the verification");
        promotions++; role[me] = proven; follows[me] = false; must_record[me] = true;
        has_commit[me] = has_commit[me] || (other_answers && has_commit[other]);
        opens_alone[me] = !other_answers }
    :: d_step { must_record[me] ->
        tell("records its term"); record_term(); role[me] = (role[me] == writer -> writer : recorded) }
    :: d_step { role[me] == recorded || (role[me] == proven && !keeps(RULE_RECORD_BEFORE_OPENING)) ->
        tell("opens"); role[me] = writer; is_current[me] = true }

    // go_alone(): record_alone(), check_alone_is_known(), release_commits_alone()
    :: d_step { role[me] == writer && !cib[me].alone[me] && marks < MARKS && is_record_safe ->
        tell("decides to go alone"); marks++; may_mark[me] = true }
    :: d_step { may_mark[me] ->
        tell("marks its term as alone"); may_mark[me] = false; cib[me].alone[me] = true; publish(1) }
    :: d_step { role[me] == writer && !commits_alone[me] && is_record_safe &&
                (cib[me].alone[me] || opens_alone[me] || (may_mark[me] && !keeps(RULE_MARK_BEFORE_GOING_ALONE))) ->
        tell("stops waiting for a replica"); commits_alone[me] = true }

    // wait_for_replica_again(), and the writer's survey.
    :: d_step { commits_alone[me] -> tell("waits for a replica again"); commits_alone[me] = false }
    :: d_step { role[me] == writer && cib[me].alone[me] && follows[other] &&
                (!commits_alone[me] || !keeps(RULE_WAIT_BEFORE_UNMARKING)) &&
                (has_commit[other] || !has_commit[me] || !keeps(RULE_COPY_BEFORE_UNMARKING)) ->
        tell("removes the mark"); cib[me].alone[me] = false; publish(1) }

    // follow_known_writer(), and mark_current() at its earliest
    :: d_step { role[me] == closed && role[other] == writer && are_joined &&
                (cib[me].term[other] == last_term || !keeps(RULE_FOLLOW_THE_RECORD)) ->
        tell("follows"); follows[me] = true; is_last[me] = false; is_current[me] = true }
    :: d_step { follows[me] && has_commit[other] -> tell("receives the commit"); has_commit[me] = true }
    :: d_step { are_joined && !keeps(RULE_CURRENT_BY_FOLLOWING) ->
        tell("is marked as current"); is_current[me] = true }

    // The client
    :: d_step { role[me] == writer && !is_confirmed && (commits_alone[me] || follows[other]) ->
        tell("confirms the commit");
        is_confirmed = true; has_commit[me] = true; has_commit[other] = !commits_alone[me] }

    // What must hold
    :: d_step { role[me] == writer && is_confirmed && !has_commit[me] -> tell("is open without a confirmed commit"); assert(false) }
    :: d_step { role[me] == writer && role[other] == writer -> tell("is one of two writers"); assert(false) }
    od
}

// M1 is the writer, and M2 follows it.
init {
    bit me = 0;
    atomic {
        are_joined = true; is_current[0] = true; is_current[1] = true;
        record_term();
#ifdef LATE_DISK
        copy(disk[0], cib[0]); copy(disk[1], cib[1]);
#endif
        role[0] = writer; role[1] = closed; follows[1] = true;
        run node(0); run node(1)
    }
}
