// Draws the dashboard that the URL names. The files are in Grafana's format, of which this reads titles, units and queries.
'use strict';

/** @typedef {{expr: string, legendFormat: string}} Target */
/** @typedef {{title: string, fieldConfig: {defaults: {unit: string}}, targets: Target[]}} Panel */
/** @typedef {{name: string, points: number[][]}} Series */
/** @typedef {{start: number, end: number, step: number}} Period */

const COLOURS = ['#2a78d6', '#e07b00', '#1d9e63', '#d6403f', '#8b62d0', '#00a3b4', '#c75ba6', '#8a8a2e'];
const [LEFT, RIGHT, TOP, BOTTOM] = [70, 415, 15, 135];
const main = document.getElementsByTagName('main')[0];
const choice = document.getElementsByTagName('select')[0];

/**
 * @param {string} path
 * @param {Record<string, string>} parameters
 */
async function api(path, parameters = {}) {
  const body = await (await fetch(`../api/v1/${path}?${new URLSearchParams(parameters)}`)).json();
  if (body.error) {
    throw new Error(body.error);
  }
  return body.data;
}

/**
 * @param {string} tag
 * @param {(Node | string)[]} children
 */
function element(tag, ...children) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

/**
 * @param {number} value
 * @param {string} unit
 */
function format(value, unit) {
  const round = (/** @type {number} */ number) => Number(number.toPrecision(3));
  switch (unit) {
    case 'bytes': {
      const power = value < 1024 ? 0 : Math.min(4, Math.floor(Math.log2(value) / 10));
      return `${round(value / 1024 ** power)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`;
    }
    case 's':
      return value < 1 ? `${round(value * 1000)} ms` : `${round(value)} s`;
    case 'percentunit':
      return `${round(value * 100)} %`;
    default:
      return `${Number.isInteger(value) ? value : round(value)}`;
  }
}

/**
 * @param {Target} target
 * @param {Period} period
 * @returns {Promise<Series[]>}
 */
async function load(target, {start, end, step}) {
  const query = target.expr.replaceAll('$__rate_interval', `${Math.max(60, step)}s`);
  /** @type {{metric: Record<string, string>, values: [number, string][]}[]} */
  const result = (await api('query_range', {query, start: `${start}`, end: `${end}`, step: `${step}`})).result;
  return result.map(({metric, values}) => ({
    name: target.legendFormat.replace(/{{(\w+)}}/g, (_, label) => metric[label] ?? ''),
    points: values.map(([time, value]) => [time, Number(value)]).filter(point => Number.isFinite(point[1])),
  })).filter(series => series.points.length > 0);
}

/**
 * The markup has only numbers and fixed words, and no label values.
 * @param {Series[]} all
 * @param {string} unit
 * @param {Period} period
 */
function chart(all, unit, {start, end, step}) {
  const highest = Math.max(...all.flatMap(series => series.points.map(point => point[1]))) || 1;
  const x = (/** @type {number} */ time) => LEFT + (RIGHT - LEFT) * (time - start) / (end - start);
  const y = (/** @type {number} */ value) => BOTTOM - (BOTTOM - TOP) * value / highest;
  const grid = [0, highest / 2, highest].map(value => `<line x1="${LEFT}" x2="${RIGHT}" y1="${y(value)}" y2="${y(value)}"/>`
    + `<text x="${LEFT - 6}" y="${y(value) + 4}" text-anchor="end">${format(value, unit)}</text>`);
  const times = [start, end].map((time, i) => `<text x="${x(time)}" y="152" text-anchor="${i ? 'end' : 'start'}">`
    + `${new Date(time * 1000).toLocaleString([], {dateStyle: 'short', timeStyle: 'short'})}</text>`);
  const lines = all.map(({points}, index) => `<path stroke="${COLOURS[index]}" d="${points.map(([time, value], i) =>
    `${i > 0 && time - points[i - 1][0] < 1.5 * step ? 'L' : 'M'}${x(time)} ${y(value)}h0`).join('')}"/>`);
  const frame = element('div');
  frame.innerHTML = `<svg viewBox="0 0 420 158" aria-hidden="true">${[...grid, ...times, ...lines].join('')}</svg>`;
  return frame;
}

/**
 * @param {Panel} panel
 * @param {Period} period
 */
async function draw(panel, period) {
  const unit = panel.fieldConfig.defaults.unit;
  const section = element('section', element('h2', panel.title));
  try {
    const last = (/** @type {Series} */ series) => series.points[series.points.length - 1][1];
    const all = (await Promise.all(panel.targets.map(target => load(target, period)))).flat();
    const shown = all.sort((a, b) => last(b) - last(a)).slice(0, COLOURS.length)
      .sort((a, b) => a.name.localeCompare(b.name));
    const legend = shown.map((series, index) => {
      const item = element('li', element('span', `${series.name}: ${format(last(series), unit)}`));
      item.style.color = COLOURS[index];
      return item;
    });
    section.append(shown.length > 0 ? chart(shown, unit, period) : element('p', 'No data in this period.'),
      element('ul', ...legend), all.length > shown.length ? `${all.length - shown.length} lower series are not shown.` : '');
  } catch (error) {
    section.append(element('p', `The query failed: ${error}`));
  }
  return section;
}

async function refresh() {
  const list = /** @type {HTMLElement} */ (document.getElementById('alerts'));
  try {
    const name = ['api', 'store'].find(each => location.search === `?${each}`) ?? 'nodes';
    /** @type {{title: string, panels: Panel[]}} */
    const dashboard = await (await fetch(`${name}.json`)).json();
    document.title = document.getElementsByTagName('h1')[0].textContent = dashboard.title;
    /** @type {{state: string, labels: Record<string, string>, annotations: Record<string, string>}[]} */
    const alerts = (await api('alerts')).alerts;
    const firing = alerts.filter(alert => alert.state === 'firing').map(alert => Object.assign(
      element('li', element('b', alert.labels.alertname), ` ${alert.annotations.summary ?? ''}`), {className: 'firing'}));
    list.replaceChildren(...firing.length > 0 ? firing : [element('li', 'No alert is firing.')]);
    // The browser's clock may differ from the cluster's.
    const end = Math.ceil((await api('query', {query: 'time()'})).result[0]);
    const period = {start: end - Number(choice.value), end, step: Number(choice.value) / 180};
    main.replaceChildren(...await Promise.all(dashboard.panels.map(panel => draw(panel, period))));
  } catch (error) {
    list.replaceChildren(Object.assign(element('li', `Failed to query Prometheus: ${error}`), {className: 'firing'}));
  }
}

choice.addEventListener('change', refresh);
setInterval(() => document.hidden || refresh(), 15_000);
refresh();
