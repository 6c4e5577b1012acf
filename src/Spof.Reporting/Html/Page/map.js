// The two maps. The browser lays the boxes out, so that none overlaps; neither draws more than a person can take in.

const MOST_IN_FLOW = 30, MOST_LINKS = 45, MOST_COLUMNS = 6, MOST_NEIGHBOURS = 9, MOST_IN_DOMAINS = 60, MOST_DOMAINS = 6;
const STRENGTHS = ['unknown', 'hard', 'soft'];

/** Gives each part the lists of what it needs and of who needs it. The first view of a large system does without. */
function connect(target) {
  if (target.parts[0]?.needs) return;
  for (const part of target.parts) Object.assign(part, { needs: [], users: [] });
  for (let i = 0; i < target.edges.length; i += 3) {
    const edge = { from: target.parts[target.edges[i]], to: target.parts[target.edges[i + 1]], strength: STRENGTHS[target.edges[i + 2]] };
    edge.from.needs.push(edge);
    edge.to.users.push(edge);
  }
}

/** Columns in which callers stand left of what they call. An edge that passes a column gets a lane there, which all edges to the same part share. */
function layers(parts, edges) {
  const depth = new Map();
  const depthOf = part => {
    if (!depth.has(part)) depth.set(part, -1).set(part, 1 + Math.max(-1, ...edges.filter(e => e.to === part).map(e => depthOf(e.from))));
    return depth.get(part);
  };
  const columns = [];
  const slotAt = (column, part) => {
    const slots = columns[column] ??= [];
    return slots.find(slot => slot.part === part) ?? slots[slots.push({ part, isLane: column !== depthOf(part), near: [] }) - 1];
  };
  parts.forEach(part => slotAt(depthOf(part), part));
  const ways = edges.map(edge => {
    const [left, right] = [edge.from, edge.to].sort((a, b) => depthOf(a) - depthOf(b)), slots = [slotAt(depthOf(left), left)];
    for (let column = depthOf(left) + 1; column <= depthOf(right); column++) {
      const slot = slotAt(column, right);
      slot.near.push(slots.at(-1));
      slots.at(-1).near.push(slot);
      slots.push(slot);
    }
    return { edge, slots, isBack: left !== edge.from };
  });
  // Each slot moves to the mean height of its neighbours, which undoes most crossings.
  const number = slots => slots.forEach((slot, i) => slot.height = (i + 0.5) / slots.length);
  const pull = slot => slot.near.length ? slot.near.reduce((sum, other) => sum + other.height, 0) / slot.near.length : 1;
  columns.forEach(number);
  for (let sweep = 0; sweep < 8; sweep++) columns.forEach(slots => number(slots.sort((a, b) => pull(a) - pull(b))));
  return { columns, ways };
}

function drawWays(canvas, ways, classOf) {
  const origin = canvas.getBoundingClientRect();
  canvas.replaceChildren(...ways.map(({ edge, slots, isBack }) => {
    const boxes = slots.map(slot => slot.element.getBoundingClientRect()).map(r => ({ left: r.left - origin.left, right: r.right - origin.left, y: r.top + r.height / 2 - origin.top }));
    const steps = boxes.slice(1).map((box, i) => {
      const middle = (boxes[i].right + box.left) / 2;
      return `H${boxes[i].right}C${middle} ${boxes[i].y} ${middle - 4} ${box.y} ${box.left - 5} ${box.y}`;
    });
    const head = isBack ? `M${boxes[0].right} ${boxes[0].y}l7-4v8z` : `M${boxes.at(-1).left} ${boxes.at(-1).y}l-7-4v8z`;
    return svg('g', { class: `${edge.strength} ${classOf(edge)}` }, svg('path', { d: `M${boxes[0].right} ${boxes[0].y}${steps.join('')}` }), svg('path', { class: 'head', d: head }));
  }).sort((a, b) => a.classList.length - b.classList.length));
}

/** True where all links can be drawn at once, and followed by eye. */
function fitsFlow(target) {
  if (target.parts.length > MOST_IN_FLOW || target.edges.length > 3 * MOST_LINKS) return false;
  connect(target);
  return layers(target.parts, target.parts.flatMap(part => part.needs)).columns.length <= MOST_COLUMNS;
}

/** Who needs whom; of a large system the neighbours of one part. */
function flowMap(target, focus, card, classOf) {
  const isWhole = fitsFlow(target);
  const edges = isWhole ? target.parts.flatMap(part => part.needs) : [...focus.users.slice(0, MOST_NEIGHBOURS), ...focus.needs.slice(0, MOST_NEIGHBOURS)];
  const loose = isWhole ? target.parts.filter(part => part.needs.length + part.users.length === 0) : [];
  const parts = isWhole ? target.parts.filter(part => !loose.includes(part)) : [...new Set([focus, ...edges.flatMap(edge => [edge.from, edge.to])])];
  const { columns, ways } = layers(parts, edges), canvas = svg('svg', { class: 'ways', 'aria-hidden': true });
  const flow = h('div.flow', canvas, columns.map(slots => h('div.column', slots.map(slot => slot.element = slot.isLane ? h('div.lane') : card(slot.part)))));
  new ResizeObserver(() => drawWays(canvas, ways, classOf)).observe(flow);
  return [
    !isWhole && h('p.faint', `Around ${focus.name}: ${edges.length} of its ${focus.users.length + focus.needs.length} links. Select a component to see its links.`),
    parts.length > 0 && [h('div.scroll', flow), h('p.legend', h('span.hard', 'hard dependency'), h('span.soft', 'soft dependency'), h('span.unknown', 'unknown'))],
    loose.length > 0 && h('div.domain.loose', h('p.title', 'No known dependencies or callers'), h('div.cards', loose.map(part => card(part)))),
  ];
}

/** By the id of a domain, or by a word for those that run in none, the parts that it holds. */
function placesOf(target, parts) {
  const held = new Map(), put = (place, part) => (held.get(place) ?? held.set(place, []).get(place)).push(part);
  for (const part of parts) {
    const shares = part.shares.filter(share => target.nodes.has(share.domainId));
    shares.forEach(share => put(share.domainId, part));
    if (!shares.length) put(part.kind === 'thirdparty' ? 'outside' : 'anywhere', part);
  }
  return held;
}

/** Regions, zones and hosts inside of each other, with the parts that each holds; those of `first` stand before the others. */
function domainMap(target, first, held, card, heading) {
  const inside = Map.groupBy(target.domains, domain => target.nodes.has(domain.parent) ? domain.parent : '');
  const cards = (place, room) => held.has(place) && pagedList('div.cards', first.has(place) ? [...new Set([...first.get(place), ...held.get(place)])] : held.get(place),
    part => card(part, part.shares.find(share => share.domainId === place)), target.parts.length <= MOST_IN_DOMAINS ? Infinity : Math.max(2, Math.floor(room)));
  const isUsed = domain => held.has(domain.id) || inside.get(domain.id)?.some(isUsed);
  const boxes = (place, room) => {
    const domains = (inside.get(place) ?? []).filter(isUsed), each = room / Math.min(domains.length, MOST_DOMAINS);
    return domains.length > 0 && pagedList('div.domains', domains, domain => h('div.domain', heading(domain), boxes(domain.id, each), cards(domain.id, each)), MOST_DOMAINS);
  };
  const loose = (place, title, room) => held.has(place) && h('div.domain.loose', h('p.title', title), cards(place, room));
  return h('div.stack', boxes('', MOST_IN_DOMAINS / 2), loose('anywhere', 'Placement unknown', MOST_IN_DOMAINS / 3), loose('outside', 'Third parties', MOST_IN_DOMAINS / 6),
    !held.size && h('p', 'No component to show.'));
}
