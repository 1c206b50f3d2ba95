// Shows the catalogue, the cart and the orders. URLs are relative, so the page also works behind kubectl proxy.
'use strict';

/**
 * @typedef {{id: string, name: string, description: string, price: number, pattern: string, colours: string[]}} Product
 * @typedef {{service: string, result: string, pod: string}} Step
 * @typedef {{items: {name: string, quantity: number}[], total: number, status: string, steps: Step[]}} Order
 */

// Tiles of 20 by 20 units.
/** @type {Record<string, string>} */
const MOTIFS = {
  stripes: 'M0 2h20v3H0zM0 12h20v3H0z',
  bands: 'M0 0h20v10H0z',
  dots: 'M2 5a3 3 0 1 0 6 0a3 3 0 1 0-6 0M12 15a3 3 0 1 0 6 0a3 3 0 1 0-6 0',
  diamonds: 'M10 2l7 8-7 8-7-8z',
  waves: 'M0 8q5-7 10 0t10 0v5q-5 7-10 0t-10 0z',
};
/** @param {string} id */
const element = id => /** @type {HTMLElement} */ (document.getElementById(id));
/** @param {number} cents */
const dollars = cents => `$${(cents / 100).toFixed(2)}`;
/** @type {Map<string, Product>} */
const products = new Map();
let shownOrders = '';
let refreshTimer = 0;

/** @type {(name: string, properties: object, ...children: (Node | string)[]) => HTMLElement} */
function create(name, properties, ...children) {
  const node = Object.assign(document.createElement(name), properties);
  node.append(...children);
  return node;
}

/** @type {(method: string, url: string, value?: object) => Promise<any>} */
async function call(method, url, value) {
  const response = await fetch(url, {method, body: value && JSON.stringify(value)});
  const body = await response.json();
  if (!response.ok) {
    throw new Error(body.error);
  }
  return body;
}

/** @type {(id: string, text: string) => void} */
function showMessage(id, text) {
  Object.assign(element(id), {textContent: text, hidden: !text});
}

// Runs what the customer asked for, and then shows the resulting state.
/** @type {(method: string, url: string, value?: object) => Promise<void>} */
async function act(method, url, value) {
  showMessage('problem', '');
  await call(method, url, value).catch(failure => showMessage('problem', failure.message));
  await refresh();
}

/** @param {Product} product */
function productCard(product) {
  const template = /** @type {HTMLTemplateElement} */ (element('product'));
  const card = /** @type {HTMLElement} */ (template.content.children[0].cloneNode(true));
  /** @param {string} selector */
  const part = selector => /** @type {HTMLElement} */ (card.querySelector(selector));
  ['--base', '--motif', '--trim'].forEach((name, index) => card.style.setProperty(name, product.colours[index]));
  part('pattern').id = `pattern-${product.id}`;
  part('.motif').setAttribute('d', MOTIFS[product.pattern]);
  part('.leg').setAttribute('fill', `url(#pattern-${product.id})`);
  part('h3').textContent = product.name;
  part('p').textContent = product.description;
  part('strong').textContent = dollars(product.price);
  part('button').onclick = () => act('POST', 'cart', {id: product.id});
  return card;
}

/** @param {Product[]} catalogue */
function showCatalogue(catalogue) {
  catalogue.forEach(product => products.set(product.id, product));
  element('products').replaceChildren(...catalogue.map(productCard));
}

/** @param {{id: string, quantity: number}[]} cart */
function showCart(cart) {
  const items = cart.flatMap(item => {
    const product = products.get(item.id);
    return product ? [{...product, ...item}] : [];
  });
  element('cart').replaceChildren(...items.map(item => create('li', {},
      create('span', {}, `${item.quantity} × ${item.name}`),
      create('span', {}, dollars(item.quantity * item.price)),
      create('button', {ariaLabel: `Remove ${item.name}`, onclick: () => act('DELETE', `cart/${item.id}`)}, '×'))));
  element('total').textContent = dollars(items.reduce((sum, item) => sum + item.quantity * item.price, 0));
  element('empty').hidden = items.length > 0;
  element('order').toggleAttribute('disabled', items.length === 0);
}

/** @type {(order: Order, index: number) => HTMLElement} */
function orderCard(order, index) {
  const items = order.items.map(item => `${item.quantity} × ${item.name}`).join(', ');
  return create('details', {className: 'card', open: index === 0},
      create('summary', {}, create('strong', {}, dollars(order.total)), ` for ${items}`,
          create('span', {className: `status ${order.status}`}, order.status)),
      create('ol', {className: 'steps'}, ...order.steps.map(step => create('li', {},
          create('strong', {}, step.service), create('span', {}, step.result), create('code', {}, step.pod)))));
}

/** @param {Order[]} orders */
function showOrders(orders) {
  // Drawing unchanged orders again would close those that the customer has opened.
  if (JSON.stringify(orders) !== shownOrders) {
    shownOrders = JSON.stringify(orders);
    element('history').hidden = orders.length === 0;
    element('orders').replaceChildren(...orders.map(orderCard));
  }
}

// Repeats itself while a service is unavailable or an order is on its way.
async function refresh() {
  const failures = new Set();
  /** @type {(url: string, show: (body: any) => void) => Promise<unknown>} */
  const load = (url, show) => call('GET', url).then(show).catch(failure => failures.add(failure.message));
  let isPending = false;
  // One after another, because the first request for the cart creates the session.
  if (products.size === 0) {
    await load('catalogue', showCatalogue);
  }
  await load('cart', showCart);
  await load('orders', (/** @type {Order[]} */ orders) => {
    showOrders(orders);
    isPending = orders.some(order => order.status !== 'shipped');
  });
  showMessage('outage', failures.size ? `Waiting for a service that is not ready: ${[...failures].join('; ')}` : '');
  clearTimeout(refreshTimer);
  if (failures.size || isPending) {
    refreshTimer = setTimeout(refresh, 2000);
  }
}

element('checkout').onsubmit = event => {
  event.preventDefault();
  element('order').toggleAttribute('disabled', true);
  act('POST', 'orders', Object.fromEntries(new FormData(/** @type {HTMLFormElement} */ (event.target))));
};
refresh();
