// Polls the miner's counters once a second, and draws them.
'use strict';

const MARGIN = {left: 36, right: 16, top: 12, bottom: 24};

/**
 * @typedef {object} Progress
 * @property {number} rate
 * @property {number[]} rates one for each second, the latest last
 * @property {number} workers
 * @property {number} hashes
 * @property {number} coins
 * @property {string[]} recent
 */

/** @param {string} id */
const element = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** @type {(name: string, attributes: Record<string, string | number>, text?: string) => SVGElement} */
function svg(name, attributes, text = '') {
  const node = document.createElementNS('http://www.w3.org/2000/svg', name);
  Object.entries(attributes).forEach(([key, value]) => node.setAttribute(key, String(value)));
  node.textContent = text;
  return node;
}

// The distance between grid lines: 1, 2 or 5 times a power of ten, so that there are at most six up to the top.
/** @param {number} top */
function gridStep(top) {
  const least = top / 6;
  const power = 10 ** Math.floor(Math.log10(least));
  return [1, 2, 5].map(factor => factor * power).find(step => step >= least) ?? 10 * power;
}

/** @param {number[]} rates */
function drawGraph(rates) {
  const {width, height} = element('graph').getBoundingClientRect();
  const needed = Math.max(6, 1.1 * Math.max(...rates));
  const step = gridStep(needed);
  const top = Math.ceil(needed / step) * step;
  const last = rates.length - 1;
  /** @param {number} second */
  const x = second => MARGIN.left + (width - MARGIN.left - MARGIN.right) * second / last;
  /** @param {number} rate */
  const y = rate => height - MARGIN.bottom - (height - MARGIN.top - MARGIN.bottom) * rate / top;
  const axes = [];
  for (let rate = 0; rate <= top; rate += step) {
    axes.push(svg('line', {x1: x(0), x2: x(last), y1: y(rate), y2: y(rate)}),
        svg('text', {x: x(0) - 8, y: y(rate) + 4, 'text-anchor': 'end'}, String(rate)));
  }
  for (let age = 0; age <= last; age += 30) {
    axes.push(svg('text', {x: x(last - age), y: height - 4, 'text-anchor': 'middle'}, age ? `−${age} s` : 'now'));
  }
  element('axes').replaceChildren(...axes);
  const line = 'M' + rates.map((rate, second) => `${x(second).toFixed(1)},${y(rate).toFixed(1)}`).join('L');
  element('line').setAttribute('d', line);
  element('area').setAttribute('d', `${line}V${y(0)}H${x(0)}Z`);
}

/** @type {(text: string, isGood: boolean) => void} */
function showState(text, isGood) {
  element('state').textContent = text;
  element('state').className = isGood ? 'good' : 'bad';
}

/** @param {Progress} progress */
function show(progress) {
  element('rate').textContent = progress.rate.toFixed(1);
  for (const id of /** @type {const} */ (['workers', 'hashes', 'coins'])) {
    element(id).textContent = progress[id].toLocaleString('en');
  }
  element('recent').replaceChildren(
      ...progress.recent.map(hash => Object.assign(document.createElement('li'), {textContent: hash})));
  drawGraph(progress.rates);
  showState(progress.workers ? 'Mining' : 'No worker is reporting', progress.workers > 0);
}

async function poll() {
  if (!document.hidden) {
    try {
      const response = await fetch('json', {signal: AbortSignal.timeout(10000)});
      const body = await response.json();
      if (response.ok) {
        show(body);
      } else {
        showState(body.error, false);
      }
    } catch (failure) {
      showState(`webui is unreachable: ${/** @type {Error} */ (failure).message}`, false);
    }
  }
  setTimeout(poll, 1000);
}

poll();
