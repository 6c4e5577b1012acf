// @ts-check
// Reads the simulated failures and the fix from the URL, and changes them.

/** @type {Map<object, Simulation>} */
const simulationsByModel = new Map();

/**
 * Returns the values of a URL parameter, except `id`. `gone` lists complete failures, and `one` has an entry for each failed instance.
 * @param {string} key
 * @param {string} id
 * @returns {string[]}
 */
const getIdsExcept = (key, id) => state.getAll(key).filter(other => other !== id);

/** @param {string} id */
const addFailure = id => navigate({ part: id, gone: [...getIdsExcept('gone', id), id], one: getIdsExcept('one', id) });

/** @param {string} id */
const restore = id => navigate({ gone: getIdsExcept('gone', id), one: getIdsExcept('one', id) });

const restoreAll = () => navigate({ gone: null, one: null, fix: null });

/**
 * Shows the map with these failures alone, and selects the first.
 * @param {Target} target
 * @param {string[]} ids
 * @param {{ isOneInstance?: boolean, fix?: string }} options
 */
function replaceFailures(target, ids, { isOneInstance = false, fix } = {}) {
  const isPartial = isOneInstance && (target.nodes.get(ids[0])?.instances ?? 0) > 1;
  const position = data.targets.indexOf(target);
  navigate({ tab: 'map', target: position ? `${position}` : null, part: ids[0], gone: isPartial ? null : ids, one: isPartial ? ids : null, fix, find: null });
}

/** Scrolls no further than needed to show the selected card. The dependency map has none for a domain. */
const revealSelection = () => (findCurrentNode() ?? document.querySelector('.map .bar'))?.scrollIntoView({ block: 'nearest', inline: 'nearest' });

/** @type {typeof replaceFailures} Follows a link from outside the map to a simulation. */
function showFailure(target, ids, options) {
  replaceFailures(target, ids, options);
  revealSelection();
}

/** @param {string} id */
function selectNode(id) {
  navigate({ part: id });
  revealSelection();
}

/**
 * Reads the failures and the fix from the URL, and simulates them. They apply only to the deployment that it selects.
 * @param {Target} target
 * @returns {Scene}
 */
function createScene(target) {
  attachEdges(target);
  const read = (/** @type {string} */ key) => target === getActiveTarget() ? state.getAll(key) : [];
  /** @type {Losses} */
  const losses = new Map();
  read('one').filter(id => target.nodes.has(id)).forEach(id => losses.set(id, (losses.get(id) ?? 0) + 1));
  read('gone').filter(id => target.nodes.has(id)).forEach(id => losses.set(id, 0));
  const fix = target.fixes.find(one => one.id === read('fix')[0] && one.model);
  const model = fix?.model ?? target.model;
  const simulation = simulationsByModel.get(model) ?? new Simulation(model);
  simulationsByModel.set(model, simulation);
  const impact = losses.size > 0 ? simulate(target, simulation, losses) : undefined;
  return { target, fix, simulation, losses, impact, statuses: impact ? getComponentStatuses(target, impact) : new Map() };
}

/**
 * @param {Scene} scene
 * @param {string | undefined} id
 * @returns {boolean}
 */
const isDomainLost = (scene, id) => id !== undefined && (scene.losses.has(id) || isDomainLost(scene, scene.target.nodes.get(id)?.parent));
