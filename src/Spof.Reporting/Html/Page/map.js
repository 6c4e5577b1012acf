// Draws the dependency map and the placement map. The browser lays out the boxes, so they never overlap. Both maps limit the
// number of items to stay readable.

const MOST_IN_FLOW = 30, MOST_LINKS = 45, MOST_COLUMNS = 6, MOST_NEIGHBOURS = 9, MOST_IN_DOMAINS = 60, MOST_DOMAINS = 6;
const MOST_PRINTED = 60, MOST_PRINTED_LINKS = 150;

/** A map shrinks to this scale to fit the screen, and then scrolls. On paper, it shrinks to fit one page of this height. */
const MIN_SCALE = 0.75, PRINTED_HEIGHT = 820;

/** The columns and edges of each dependency map, by its element. */
const flowLayouts = new WeakMap();
const STRENGTHS = ['start', 'soft', 'unknown', 'hard'];

/**
 * Adds the outgoing edges (`needs`) and incoming edges (`users`) to each component. This is deferred, because only the map
 * uses them.
 */
function attachEdges(target) {
  if (target.parts[0]?.needs) return;
  for (const part of target.parts) Object.assign(part, { needs: [], users: [] });
  for (let i = 0; i < target.edges.length; i += 3) {
    const edge = { from: target.parts[target.edges[i]], to: target.parts[target.edges[i + 1]], strength: STRENGTHS[target.edges[i + 2]] };
    edge.from.needs.push(edge);
    edge.to.users.push(edge);
  }
}

/**
 * Arranges components in columns, with callers to the left of their dependencies. An edge that crosses a column uses a lane
 * in it, which all edges to the same component share.
 */
function layOutColumns(parts, edges) {
  const depth = new Map();
  const getDepth = part => {
    if (!depth.has(part)) depth.set(part, -1).set(part, 1 + Math.max(-1, ...edges.filter(e => e.to === part).map(e => getDepth(e.from))));
    return depth.get(part);
  };
  const columns = [];
  const getOrAddSlot = (column, part) => {
    const slots = columns[column] ??= [];
    return slots.find(slot => slot.part === part) ?? slots[slots.push({ part, isLane: column !== getDepth(part), near: [] }) - 1];
  };
  parts.forEach(part => getOrAddSlot(getDepth(part), part));
  const ways = edges.map(edge => {
    const [left, right] = [edge.from, edge.to].sort((a, b) => getDepth(a) - getDepth(b)), slots = [getOrAddSlot(getDepth(left), left)];
    for (let column = getDepth(left) + 1; column <= getDepth(right); column++) {
      const slot = getOrAddSlot(column, right);
      slot.near.push(slots.at(-1));
      slots.at(-1).near.push(slot);
      slots.push(slot);
    }
    return { edge, slots, isBack: left !== edge.from };
  });
  // Sort the slots by the mean height of their neighbors, which removes most edge crossings.
  const assignHeights = slots => slots.forEach((slot, i) => slot.height = (i + 0.5) / slots.length);
  const getMeanNeighborHeight = slot => slot.near.length ? slot.near.reduce((sum, other) => sum + other.height, 0) / slot.near.length : 1;
  columns.forEach(assignHeights);
  for (let sweep = 0; sweep < 8; sweep++) columns.forEach(slots => assignHeights(slots.sort((a, b) => getMeanNeighborHeight(a) - getMeanNeighborHeight(b))));
  return { columns, ways };
}

function drawEdges(canvas, ways, getEdgeClass) {
  canvas.replaceChildren(...ways.map(({ edge, slots, isBack }) => {
    const boxes = slots.map(({ element: e }) => ({ left: e.offsetLeft, right: e.offsetLeft + e.offsetWidth, y: e.offsetTop + e.offsetHeight / 2 }));
    const steps = boxes.slice(1).map((box, i) => {
      const middle = (boxes[i].right + box.left) / 2;
      return `H${boxes[i].right}C${middle} ${boxes[i].y} ${middle - 4} ${box.y} ${box.left - 5} ${box.y}`;
    });
    const head = isBack ? `M${boxes[0].right} ${boxes[0].y}l7-4v8z` : `M${boxes.at(-1).left} ${boxes.at(-1).y}l-7-4v8z`;
    return createSvgElement('g', { class: `${edge.strength} ${getEdgeClass(edge)}` }, createSvgElement('path', { d: `M${boxes[0].right} ${boxes[0].y}${steps.join('')}` }), createSvgElement('path', { class: 'head', d: head }));
  }).sort((a, b) => a.classList.length - b.classList.length));
}

/** Returns whether the whole dependency graph is small enough to be drawn readably. */
function canDrawWholeGraph(target) {
  if (isPrinting) return target.parts.length <= MOST_PRINTED && target.edges.length <= 3 * MOST_PRINTED_LINKS;
  if (target.parts.length > MOST_IN_FLOW || target.edges.length > 3 * MOST_LINKS) return false;
  return layOutColumns(target.parts, target.parts.flatMap(part => part.needs)).columns.length <= MOST_COLUMNS;
}

function createFlow(parts, edges, createCard, getEdgeClass) {
  const { columns, ways } = layOutColumns(parts, edges), canvas = createSvgElement('svg', { class: 'ways', 'aria-hidden': true });
  const flow = h('div.flow', canvas, columns.map(slots => h('div.column', slots.map(slot => slot.element = slot.isLane ? h('div.lane') : createCard(slot.part)))));
  const hint = h('p.faint.overflow', { hidden: '' }, 'The map is wider than the window. Scroll it sideways to see all components.');
  flowLayouts.set(flow, { canvas, ways, getEdgeClass, hint });
  return [hint, h('div.scroll', flow)];
}

/** Scales each dependency map in an element to its frame, and draws its edges. The element must be in the document. */
function fitFlows(root) {
  for (const flow of root.querySelectorAll('.flow')) {
    const { canvas, ways, getEdgeClass, hint } = flowLayouts.get(flow), frame = flow.parentElement;
    flow.style = '';
    const width = flow.offsetWidth, fitting = frame.clientWidth / width;
    const scale = isPrinting ? Math.min(fitting, PRINTED_HEIGHT / flow.offsetHeight) : Math.max(fitting, MIN_SCALE);
    Object.assign(flow.style, { width: `${width}px`, zoom: Math.floor(100 * Math.min(1, scale)) / 100 });
    hint.hidden = scale <= fitting;
    drawEdges(canvas, ways, getEdgeClass);
  }
}

/** Creates the dependency map. For a large system, it shows only the neighbors of the focused component. */
function createDependencyMap(target, focus, createCard, getEdgeClass) {
  const isWhole = canDrawWholeGraph(target);
  const edges = isWhole ? target.parts.flatMap(part => part.needs) : [...focus.users.slice(0, MOST_NEIGHBOURS), ...focus.needs.slice(0, MOST_NEIGHBOURS)];
  const loose = isWhole ? target.parts.filter(part => part.needs.length + part.users.length === 0) : [];
  const parts = isWhole ? target.parts.filter(part => !loose.includes(part)) : [...new Set([focus, ...edges.flatMap(edge => [edge.from, edge.to])])];
  return [
    !isWhole && h('p.faint', `Around ${focus.name}: ${edges.length} of its ${focus.users.length + focus.needs.length} links.`, !isPrinting && ' Select a component to see its links.'),
    parts.length > 0 && [createFlow(parts, edges, createCard, getEdgeClass), h('p.legend', h('span.hard', 'hard dependency'), h('span.soft', 'soft dependency'), h('span.unknown', 'unknown: it may be either'))],
    loose.length > 0 && h('div.domain.loose', h('p.title', 'No known dependencies or callers'), h('div.cards', loose.map(part => createCard(part)))),
  ];
}

/** Groups components by failure domain ID. Components without a domain use the key 'outside' or 'anywhere'. */
function groupByDomain(target, parts) {
  const held = new Map(), addToGroup = (place, part) => (held.get(place) ?? held.set(place, []).get(place)).push(part);
  for (const part of parts) {
    const shares = part.shares.filter(share => target.nodes.has(share.domainId));
    shares.forEach(share => addToGroup(share.domainId, part));
    if (!shares.length) addToGroup(part.kind === 'thirdparty' ? 'outside' : 'anywhere', part);
  }
  return held;
}

/**
 * Creates the placement map: nested regions, zones and hosts with their components. The components in `first` are listed
 * before the others.
 */
function createPlacementMap(target, first, held, createCard, createDomainHeading) {
  const inside = Map.groupBy(target.domains, domain => target.nodes.has(domain.parent) ? domain.parent : '');
  const createCards = (place, room) => {
    // An expanded list hides nothing, so its cards stay where they are.
    const key = `cards ${place}`, parts = [...new Set([...(!openKeys.has(key) && first.get(place)) || [], ...held.get(place) ?? []])];
    const size = target.parts.length <= MOST_IN_DOMAINS ? Infinity : Math.max(2, Math.floor(room));
    return parts.length > 0 && createPagedList('div.cards', parts, part => createCard(part, part.shares.find(share => share.domainId === place)), size, key);
  };
  const isUsed = domain => held.has(domain.id) || inside.get(domain.id)?.some(isUsed);
  const createDomainBoxes = (place, room) => {
    const domains = (inside.get(place) ?? []).filter(isUsed), each = room / Math.min(domains.length, MOST_DOMAINS);
    return domains.length > 0 && createPagedList('div.domains', domains, domain => h('div.domain', createDomainHeading(domain), createDomainBoxes(domain.id, each), createCards(domain.id, each)), MOST_DOMAINS, `domains ${place}`);
  };
  const createUnplacedBox = (place, title, room) => held.has(place) && h('div.domain.loose', h('p.title', title), createCards(place, room));
  return h('div.stack', createDomainBoxes('', MOST_IN_DOMAINS / 2), createUnplacedBox('anywhere', 'Placement unknown', MOST_IN_DOMAINS / 3), createUnplacedBox('outside', 'Third parties', MOST_IN_DOMAINS / 6),
    !held.size && h('p', 'No component to show.'));
}
