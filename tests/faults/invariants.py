# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What must hold after every scenario. Pure: facts in, sentences about what was broken out, each with the
number of the invariant:
  I1 no acknowledged write is lost (where that can happen by policy: not more than is reported)
  I2 never two servers accept writes, never two hosts have or answer to one address
  I3 no write is acknowledged by a deposed writer after the new one's first
  I4 no serving host has a transaction that the writer has not
  I5 all hosts serve again, one is the writer, every address has one home, each host a reader
  I6 the servers hold the same rows
  I7 the writer moves as often as the scenario says, not more
  I8 no constraint, setting or attribute stays behind
  I9 no action meets its time-out, no program of ours crashes, writes are not away for longer than said
  I10 the history of moves is complete and true
  I11 while clients suffer, status has a finding and a hook is told; afterwards there is no finding (truth.py)
  I12 a failover that status has promised just before a single fault works (promised_failover.py)
  I13 no server restarts, no host is quarantined or cloned, and no operator helps, unless the scenario declares it
  I14 while a fault leaves a healthy majority, writes resume without an operator (lasting_faults.py)
"""
import collections
import itertools
import re

from faults import watched
from support.waiting import patient


def server_switches(lines):
    """How often consecutive acknowledgements, in the order in which they came, are of another server."""
    acks = sorted((int(words[2]), words[4]) for words in (line.split() for line in lines)
                  if len(words) > 5 and words[0] == "ack")
    servers = [server for server, _ in itertools.groupby(server for _, server in acks)]
    return max(0, len(servers) - 1)


def new_moves(before, after):
    """All moves since, as the hosts tell them together: number -> (from, to); and where they differ."""
    seen = {move["number"] for history in before.values() for move in history["moves"]}
    moves, differing = {}, []
    told_moves = [(node, move, move["number"] - 1 not in {each["number"] for each in history["moves"]})
                  for node, history in after.items() for move in history["moves"] if move["number"] not in seen]
    # A writer that could not store its last term names the writer before that term.
    for node, move, follows_gap in sorted(told_moves, key=lambda each: each[2]):
        told = (move["from"] or "", move["to"])
        known = moves.setdefault(move["number"], told)
        if known != told and not (follows_gap and known == (node, node) and move["to"] == node):
            differing.append(f"I10 {node} tells of move {move['number']} that it was {told}, others {known}")
    return moves, differing


def reported_loss(before, after):
    """How many transactions hosts say that they had alone. Without GTID a host cannot count them, which excuses no loss."""
    def all_of(histories):
        return {(loss["host"], loss["transactions"]): loss["count"] or 0
                for history in histories.values() for loss in history["losses"]}
    old = all_of(before)
    return sum(count for key, count in all_of(after).items() if key not in old)


def check_watch(spans, writer_address, two_by_hand):
    broken = []
    writers = watched.reachable_writers(spans, writer_address) if two_by_hand else watched.two_writers(spans)
    for one, other, seconds in writers:
        broken.append(f"I2 {one} and {other} accepted writes at once, for {1000 * seconds:.0f} ms")
    for address, one, other, seconds in watched.two_holders(spans):
        broken.append(f"I2 {one} and {other} had {address} at once, for {1000 * seconds:.0f} ms")
    for address, macs in watched.two_answers(spans):
        broken.append(f"I2 {' and '.join(macs)} answered for {address}")
    return broken


def check_samples(spans, nodes):
    """All servers are up at the end of a run, so the watcher must have a recent sample of each."""
    end = max(span["until"] for span in spans)
    seen = {span["node"] for span in spans if span["kind"] == "server" and span["until"] > end - 1}
    return [f"I2 the watcher has lost sight of {node}" for node in nodes if node not in seen]


def collapse(names):
    return [name for name, _ in itertools.groupby(names)]


def is_part(some, names):
    """Whether `some` are among the names, in that order."""
    rest = iter(names)
    return all(name in rest for name in some)


def skipped_terms(moves):
    return set(range(min(moves, default=0), max(moves, default=0))) - set(moves)


def failed_terms(node, log):
    """The terms that the node has recorded for a promotion that then failed. They have a number, and are no move."""
    failed, term = set(), None
    for line in log.splitlines():
        if recorded := re.search(r"mmm-term-mysql'\]: +@value=(\d+)/1/([^/]+)/", line):
            term = int(recorded[1]) if recorded[2] == node else None
        elif term and (result := re.search(rf"Result of promote operation for mysql on {node}: (\w+)", line)):
            if result[1].lower() != "ok":
                failed.add(term)
            term = None
    return failed


def check_failed_promotions(terms, scenario):
    """terms: the numbers that the history skips because their promotions have failed."""
    return [] if scenario.fails_promotions else [
        f"I10 the promotion for move {term} has failed, and the scenario does not provoke that" for term in sorted(terms)]


def check_history(moves, differing, writers, seen, failed=frozenset()):
    """moves: number -> (from, to), as new_moves() gives them; writers: before and after; seen: (tenures, openings), as
    the watcher saw them, or None; failed: see failed_terms()."""
    broken = list(differing)
    chain = [moves[number] for number in sorted(moves)]
    if skipped_terms(moves) - failed:
        broken.append(f"I10 moves are missing: {sorted(moves)}")
    before, after = writers
    told = collapse([before, *(to for _, to in chain)])
    # After a gap the previous writer is unknown: a promotion that has failed has recorded its host.
    for previous, (old, new) in () if skipped_terms(moves) else zip([before, *(to for _, to in chain)], chain):
        if old not in ("", previous):
            broken.append(f"I10 the history has a move from {old} to {new}, and the writer was {previous}")
    if told[-1] != after:
        broken.append(f"I10 the history ends with {told[-1]}, the writer is {after}")
    tenures, openings = seen or ((), ())
    if tenures and not (is_part(tenures, told) and is_part(told, openings)):
        broken.append(f"I10 the history tells {' -> '.join(told)}, seen was {' -> '.join(tenures)}")
    return broken


def check_counts(verdict, reported, lossless):
    broken = []
    if verdict.lost and lossless:
        broken.append(f"I1 {verdict.lost} acknowledged writes are lost")
    elif verdict.lost > reported:
        broken.append(f"I1 {verdict.lost} acknowledged writes are lost, and {reported} are reported")
    if verdict.duplicated:
        broken.append(f"I1 {verdict.duplicated} writes were executed twice")
    if verdict.wrong:
        broken.append(f"I6 {verdict.wrong}")
    return broken


def check_left_behind(before, after):
    broken = []
    for section, elements in after.configuration.items():
        for element in sorted(elements - before.configuration[section], key=str):
            broken.append(f"I8 left in the {section}: {describe(element)}")
        for element in sorted(before.configuration[section] - elements, key=str):
            broken.append(f"I8 missing in the {section}: {describe(element)}")
    for node, names in after.attributes.items():
        # A host reports its dates of expiry half a minute after its start.
        for name in sorted(set(names) - {"mmm-expires-mysql", *before.attributes.get(node, ())}):
            broken.append(f"I8 left at {node}: {name}")
    return broken


def describe(element):
    tag, *attributes = element
    return " ".join([tag, *(f"{name}={value}" for name, value in attributes)])


def check_conduct(before, after, scenario, interruption_ms):
    broken = []
    if after.timed_out > before.timed_out and not scenario.timeouts:
        broken.append(f"I9 {after.timed_out - before.timed_out} actions met their time-out")
    if after.crashed > before.crashed:
        broken.append(f"I9 {after.crashed - before.crashed} programs of ours crashed")
    longest = patient(scenario.longest)
    if interruption_ms > 1000 * longest:
        broken.append(f"I9 no writes for {interruption_ms / 1000:.1f} s, at most {longest:.1f} s are right on this machine")
    return broken


def check_hosts(hosts):
    """hosts: as `mmm_control status --json` lists them."""
    broken = [f"I5 {host['name']} is {host['state']}" for host in hosts if host["state"] != "ONLINE"]
    return broken + [f"I5 {host['name']} has no reader address" for host in hosts
                     if host["state"] == "ONLINE" and not any(role.startswith("reader(") for role in host["addresses"])]


def unexplained_restarts(restarts, server_ends):
    """Both count by node: how often its server has started again, and the faults and clones that may have ended it."""
    return dict(collections.Counter(restarts) - collections.Counter(server_ends))


def check_declared(scenario, restarts, found_apart, were_set_online):
    """restarts: as unexplained_restarts() gives them. found_apart: (host, code of its reason)."""
    broken = []
    if sum(restarts.values()) > scenario.restarts:
        broken.append(f"I13 servers have restarted without a fault of their own: {restarts}; "
                      f"the scenario declares {scenario.restarts}")
    if not scenario.quarantines:
        broken += [f"I13 {node} was kept apart ({code}), and needed a clone" for node, code in found_apart]
    if not scenario.flaps:
        broken += [f"I13 {node} was flapping, and needed set_online" for node in sorted(set(were_set_online))]
    return broken


def is_excused(broken, scenario, was_verified):
    """A known fault may cost availability, or a true status. It excuses nothing unless the client's writes were counted."""
    def is_excusable(line):
        is_timeout = line.startswith("LabError: ") and "not within" in line
        return is_timeout or line.startswith(("I5 ", "I7 ", "I8 ", "I9 no writes", "I11 ", "I12 ", "I13 ", "I14 "))
    return bool(scenario.known_fault) and was_verified and all(map(is_excusable, broken))


def leave_the_cluster_whole(broken):
    """These are about what has happened on the way, so the lab is fit for another scenario."""
    return all(line.split()[0] in ("I7", "I9", "I12", "I13", "I14") for line in broken)
