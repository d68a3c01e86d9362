// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Draws status.json. Servers and other hosts supply the text, so text only ever goes into textContent.
"use strict";

const REFRESH_MS = 2000;
// mmm_metrics needs 6 s at most, even when Pacemaker and the servers hang.
const ANSWER_WITHIN_MS = 8000;
// Only a large --max-age makes an answer this old.
const OLD_DATA_MS = 60000;

// Elements

const byId = (id) => document.getElementById(id);

function fill(node, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    node.setAttribute(name, value);
  }
  if (Array.isArray(children)) {
    node.append(...children.filter(Boolean));
  } else {
    node.textContent = children;
  }
  return node;
}

const html = (tag, attributes, children = []) => fill(document.createElement(tag), attributes, children);
const svg = (tag, attributes, children = []) =>
  fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);
const plain = (text) => html("span", {}, text);
const badge = (level, text) => html("span", {class: "badge", "data-level": level}, text);

// An unchanged part keeps its elements, so a refresh does not undo the selection of a command that somebody is copying.
function show(id, ...children) {
  const old = byId(id);
  const fresh = fill(old.cloneNode(false), {}, children);
  if (!old.isEqualNode(fresh)) {
    old.replaceChildren(...fresh.childNodes);
  }
}

function table(columns, rows) {
  const cell = ({text, level}, i) => html("td", {"data-column": columns[i], "data-level": level ?? "ok"}, text);
  return html("table", {}, [
    html("thead", {}, [html("tr", {}, columns.map((name) => html("th", {scope: "col"}, name)))]),
    html("tbody", {}, rows.map((cells) => html("tr", {}, cells.map(cell))))]);
}

// Words

function duration(seconds) {
  const [unit, size] = [["d", 86400], ["h", 3600], ["min", 60]].find(([, each]) => seconds >= 2 * each) ?? ["s", 1];
  return `${Math.floor(seconds / size)} ${unit}`;
}

const twoDigits = (...numbers) => numbers.map((number) => String(number).padStart(2, "0"));

function clockTime(ms) {
  const time = new Date(ms);
  return twoDigits(time.getHours(), time.getMinutes(), time.getSeconds()).join(":");
}

function dateAndTime(ms) {
  const time = new Date(ms);
  return `${twoDigits(time.getFullYear(), time.getMonth() + 1, time.getDate()).join("-")} ${clockTime(ms)}`;
}

const nextStep = (finding) => finding.next && html("p", {class: "next"}, [html("b", {}, "Next: "), plain(finding.next)]);

// The picture of the replication

const BOX = {width: 200, height: 52};
const ARROW_ROOM = 120; // between two columns of boxes
const RING_ROOM = 36; // for the arrow that leads back to the writer
const INDENT = 92; // on a narrow screen

// The hosts, and the sources outside the cluster, each with the node that it replicates from.
function replicationNodes(data) {
  const {hosts: rows, standby_of: standbyOf} = data.status;
  const nodes = new Map();
  const add = (name, row, cells) => nodes.set(name, {name, row, cells, children: []}).get(name);
  const hosts = rows.map((row, i) => add(row.name, row, data.table.rows[i]));
  if (standbyOf) {
    add(standbyOf);
  }
  for (const host of hosts.filter(({row}) => row.source)) {
    const {source} = host.row;
    // A server names its source without the port.
    const name = !nodes.has(source) && standbyOf?.startsWith(`${source}:`) ? standbyOf : source;
    host.source = nodes.get(name) ?? add(name);
  }
  return [...nodes.values()];
}

// Masters replicate from each other, so the graph has rings. The writer is made a root, and any other ring is cut.
function rootsOf(nodes, status) {
  const main = nodes.find(({name}) => name === (status.writer || status.standby_of));
  for (const node of nodes.filter(({row}) => row)) {
    const wanted = node === main ? (node.source?.row ? undefined : node.source) : node.source ?? main;
    let above = wanted;
    while (above && above !== node) {
      above = above.parent;
    }
    node.parent = above ? undefined : wanted;
  }
  // The source of a ring's last arrow comes first, so that this arrow crosses no box.
  for (const node of nodes.filter(closesRing)) {
    for (let step = node.source; step; step = step.parent) {
      step.isFirst = true;
    }
  }
  const rank = (node) => (node.isFirst ? 0 : node.row?.role === "replica" ? 2 : 1);
  nodes.sort((a, b) => rank(a) - rank(b)).forEach((node) => node.parent?.children.push(node));
  return nodes.filter(({parent}) => !parent);
}

const closesRing = (node) => Boolean(node.source) && node.source !== node.parent;
const depthOf = (node) => (node.parent ? depthOf(node.parent) + 1 : 0);

// Sources on the left, their replicas to the right. Returns the height.
function placeInColumns(roots, columns, width) {
  const box = Math.min(BOX.width + (width > 900 ? 130 : 30), (width - 4 - (columns - 1) * ARROW_ROOM) / columns);
  const step = columns === 1 ? 0 : Math.min(box + 2 * ARROW_ROOM, (width - 4 - box) / (columns - 1));
  const left = (width - box - (columns - 1) * step) / 2;
  let y = 4;
  const place = (node) => {
    node.children.forEach(place);
    Object.assign(node, {x: left + depthOf(node) * step, y, width: box});
    if (node.children.length > 0) {
      node.y = (node.children[0].y + node.children.at(-1).y) / 2;
    } else {
      y += BOX.height + 12;
    }
  };
  for (const root of roots) {
    y += closesRing(root) ? RING_ROOM : 0;
    place(root);
  }
  return y - 8;
}

// One box below the other, each replica indented below its source. Returns the height.
function placeAsList(roots, columns, width) {
  const indent = Math.min(INDENT, (width - 150) / Math.max(columns - 1, 1));
  let y = 4;
  const place = (node) => {
    const x = 2 + depthOf(node) * indent;
    Object.assign(node, {x, y, width: width - 2 - x});
    y += BOX.height + 12 + (closesRing(node) ? RING_ROOM : 0);
    node.children.forEach(place);
  };
  roots.forEach(place);
  return y - 8;
}

// The line from a node's source to the node, the tip of the arrow with its angle, and the place of the label.
function route(to, isList) {
  const from = to.source;
  const middle = (node) => node.y + BOX.height / 2;
  if (closesRing(to) && isList) {
    const [x, y] = [to.x + to.width - 50, to.y + BOX.height];
    return {line: `M${x} ${from.y}V${y + 6}`, tip: [x, y, -90], label: [x, y + 28]};
  }
  if (closesRing(to)) {
    const [start, end, top] = [from.x + from.width / 2, to.x + to.width / 2, Math.min(from.y, to.y) - 26];
    return {line: `M${start} ${from.y}V${top}H${end}V${to.y - 6}`, tip: [end, to.y, 90], label: [(start + end) / 2, top]};
  }
  const start = isList ? `M${from.x + 10} ${from.y + BOX.height}` : `M${from.x + from.width} ${middle(from)}h22`;
  const bend = isList ? from.x + 10 : from.x + from.width + 22;
  return {line: `${start}V${middle(to)}H${to.x - 6}`, tip: [to.x, middle(to), 0], label: [(bend + to.x - 8) / 2, middle(to)]};
}

function arrow(node, isList, lagCell) {
  const {replicating, lag_seconds: lag} = node.row;
  const [text, level] = replicating === false ? ["stopped", node.row.role === "writer" ? "unknown" : "warning"]
    : lag === null ? ["lag ?", "unknown"] : [duration(lag), lagCell.level];
  const {line, tip, label: [x, y]} = route(node, isList);
  const width = 18 + 7 * text.length;
  return svg("g", {class: replicating ? "link" : "link broken", "data-level": level, "data-from": node.source.name, "data-to": node.name}, [
    svg("path", {class: "line", d: line}),
    svg("path", {class: "head", d: "M0 0l-9 -4.5v9z", transform: `translate(${tip[0]} ${tip[1]}) rotate(${tip[2]})`}),
    svg("rect", {x: x - width / 2, y: y - 10, width, height: 20, rx: 10}),
    svg("text", {x, y: y + 4}, text)]);
}

function box(node, stateCell) {
  const {name, row, width} = node;
  const cut = (text, letter) => {
    const room = Math.floor((width - 36) / letter);
    return text.length > room ? `${text.slice(0, room - 1)}\u2026` : text;
  };
  const role = row ? `${row.role} \u00b7 ${stateCell.text}` : "outside the cluster";
  return svg("g", {class: `host ${row?.role ?? "external"}`, "data-level": row?.level ?? "unknown", "data-host": name,
                   transform: `translate(${node.x} ${node.y})`}, [
    svg("title", {}, [name, row?.address, role, row?.reason].filter(Boolean).join("\n")),
    svg("rect", {width, height: BOX.height, rx: 8}),
    svg("circle", {cx: 16, cy: 18, r: 4.5}),
    svg("text", {class: "name", x: 28, y: 23}, cut(name, 8.8)),
    svg("text", {class: "role", x: 28, y: 41}, cut(role, 6.8))]);
}

function showTopology(data) {
  const width = byId("topology").clientWidth;
  if (width === 0 || data.status.hosts.length === 0) {
    show("topology");
    return;
  }
  const nodes = replicationNodes(data);
  const roots = rootsOf(nodes, data.status);
  const columns = Math.max(...nodes.map(depthOf)) + 1;
  const isList = columns * (BOX.width + ARROW_ROOM - 30) - ARROW_ROOM > width;
  const height = (isList ? placeAsList : placeInColumns)(roots, columns, width);
  const cell = (node, column) => node.cells?.[data.table.columns.indexOf(column)];
  // Arrows share their first stretch. The healthy ones are drawn last, so that a warning colours only its own stretch.
  const isWell = (node) => Boolean(node.row.replicating) && cell(node, "Lag").level === "ok";
  const replicas = nodes.filter(({source}) => source).sort((a, b) => isWell(a) - isWell(b));
  show("topology", svg("svg", {width, height, role: "img", "aria-label": "Replication. The table of hosts has the same facts."}, [
    ...replicas.map((node) => arrow(node, isList, cell(node, "Lag"))),
    ...nodes.map((node) => box(node, cell(node, "State")))]));
}

// The other parts of the page

const OUTCOMES = {
  survives: ["ok", "writes go on"],
  loses: ["warning", "may lose commits"],
  stops: ["critical", "writes stop"],
  unknown: ["unknown", "unknown"],
};

function forecastSentence({outcome, writer, writer_before: before}) {
  if (outcome === "stops") {
    return "clients could not write.";
  }
  if (outcome === "unknown") {
    return "the result is unknown.";
  }
  return writer === before ? `${writer} would stay the writer.` : `${writer} would take over.`;
}

function forecastItem(forecast) {
  const why = (text, next) => html("div", {class: "why"}, [html("p", {}, text), next]);
  return html("li", {"data-host": forecast.lost, "data-outcome": forecast.outcome}, [
    html("div", {class: "loss"}, [
      html("p", {}, [plain("Without "), html("strong", {}, forecast.lost), plain(`, ${forecastSentence(forecast)}`)]),
      badge(...OUTCOMES[forecast.outcome])]),
    ...(forecast.could_be_lost ?? []).map((text) => why(`Could be lost: ${text}`)),
    ...forecast.findings.map((finding) => why(`${finding.subject}: ${finding.cause}`, nextStep(finding)))]);
}

function showForecasts({status, forecast}) {
  byId("forecasts-panel").hidden = Boolean(status.standby_of); // a standby has no writer to lose
  byId("forecast-time").textContent = forecast ? `Calculated at ${clockTime(1000 * forecast.taken_at)}.` : "";
  show("forecasts", ...(forecast ? forecast.losses.map(forecastItem) : [html("li", {class: "quiet"}, "The forecast is being calculated.")]));
}

function moveCells(move) {
  const mayLack = move.possible_loss.length > 0 && !move.settled;
  const notes = [...(mayLack ? move.possible_loss.map((text) => `May be missing: ${text}`) : []),
                 ...(move.settled ? [`Nothing is missing: ${move.settled}`] : []),
                 ...move.overrides.map((text) => `Overridden: ${text}`)];
  return [
    {text: dateAndTime(move.time_ms)},
    {text: {first: "first writer", planned: "switchover"}[move.kind] ?? move.kind, level: move.kind === "failover" ? "warning" : "ok"},
    {text: move.from ? `${move.from} \u2192 ${move.to}` : move.to},
    {text: move.interruption_ms === null ? "-" : `${(move.interruption_ms / 1000).toFixed(2)} s`},
    {text: move.who},
    {text: notes.join("; "), level: mayLack ? "warning" : "ok"}];
}

function showHistory({moves, total, rolled_back: rolledBack, quarantined}) {
  byId("history-totals").textContent = [
    total > moves.length && moves.length > 0 && `The last ${moves.length} of ${total}.`,
    rolledBack > 0 && `Transactions rolled back: ${rolledBack}.`,
    quarantined > 0 && `Transactions quarantined: ${quarantined}.`].filter(Boolean).join(" ");
  show("history", moves.length === 0 ? html("p", {class: "quiet"}, "This node has recorded no change of the writer.")
    : table(["Time", "Kind", "Writer", "Without writes", "Started by", "Notes"], moves.map(moveCells).reverse()));
}

function showStatus(data) {
  const {status} = data;
  document.body.dataset.reachable = status.reachable;
  byId("resource").textContent = status.resource ?? "";
  byId("version").textContent = `mmm_metrics ${data.version}`;
  byId("verdict").dataset.level = status.level;
  show("verdict", badge(status.level, status.level.toUpperCase()), html("p", {}, status.verdict));
  show("facts", ...data.facts.map(({label, text, level}) =>
    html("div", {}, [html("dt", {}, label), html("dd", {"data-level": level}, text)])));
  byId("warnings-panel").hidden = status.warnings.length === 0;
  show("warnings", ...status.warnings.map((finding) =>
    html("li", {}, [html("strong", {}, finding.subject), html("div", {}, [html("p", {}, finding.cause), nextStep(finding)])])));
  show("hosts", table(data.table.columns, data.table.rows));
  showForecasts(data);
  showTopology(data); // takes the width that the forecasts leave
  showHistory(data.history);
}

// Refreshing

// Ages are counted from the arrival of an answer, because the clocks of the browser and of the node may differ.
let last; // {data, arrived}
let failure; // why the last request brought no status

function showAge() {
  const age = last ? Math.max(Date.now() - last.arrived, 0) + 1000 * last.data.age_seconds : 0;
  const silent = last && Date.now() - last.arrived > REFRESH_MS + ANSWER_WITHIN_MS;
  const problem = failure ?? (silent ? "This page has had no answer from mmm_metrics since then."
    : age > OLD_DATA_MS ? "mmm_metrics reads the cluster only as often as its option --max-age allows." : "");
  const status = last?.data.status;
  document.body.dataset.state = !last ? "loading" : problem ? "stale" : status.reachable ? "live" : "unreachable";
  byId("stale").hidden = !problem && status?.reachable !== false;
  byId("stale-title").textContent = !last ? "No status."
    : problem ? `STALE: this status is ${duration(age / 1000)} old.` : "The state of the cluster is unknown.";
  byId("stale-text").textContent = problem || `mmm_metrics on ${last?.data.node} cannot read the cluster. Try the page of another node.`;
  if (last) {
    byId("age").textContent = `Checked on ${last.data.node} at ${clockTime(1000 * status.taken_at)}, ${duration(age / 1000)} ago`;
    document.title = `${problem ? "STALE" : status.level.toUpperCase()}: ${status.resource || "cluster"} - mmm-ha`;
  }
}

async function ask() {
  try {
    const answer = await fetch("status.json", {cache: "no-store", signal: AbortSignal.timeout(ANSWER_WITHIN_MS)});
    return answer.ok ? await answer.json() : null;
  } catch {
    return null;
  }
}

async function refresh() {
  const data = await ask();
  setTimeout(refresh, REFRESH_MS);
  failure = "mmm_metrics does not answer. Check the node, and your tunnel to the node. This page keeps trying.";
  if (data) {
    // Stays if drawing fails, so that a half-drawn page is marked as stale.
    failure = "This page cannot show the answer of mmm_metrics. Reload the page.";
    showStatus(data);
    last = {data, arrived: Date.now()};
    failure = undefined;
  }
  showAge();
}

window.addEventListener("resize", () => last && showTopology(last.data));
document.addEventListener("visibilitychange", showAge);
setInterval(showAge, 1000);
refresh();
