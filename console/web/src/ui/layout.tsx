import type {ComponentChildren, JSX} from 'preact';
import {useEffect, useRef} from 'preact/hooks';
import type {Tone} from './states';

interface Titled {
  /** Buttons, badges or links, at the right of the title. */
  actions?: ComponentChildren;
  children?: ComponentChildren;
}

/** The frame of every page. It also sets the window's title. */
export function Page(props: Titled & {title: string; subtitle?: ComponentChildren}): JSX.Element {
  const {title, subtitle, actions, children} = props;
  useEffect(() => void (document.title = `${title} · Keelson`), [title]);
  return <div class="stack">
    <div class="page-head">
      <div><h1>{title}</h1>{subtitle && <div class="muted">{subtitle}</div>}</div>
      {actions && <div class="row">{actions}</div>}
    </div>
    {children}
  </div>;
}

/** `flush` removes the padding, for a table. */
export function Card({title, actions, flush, children}: Titled & {title?: string; flush?: boolean}): JSX.Element {
  return <section class={flush ? 'card flush' : 'card'} aria-label={title}>
    {title && <header class="row"><h2>{title}</h2>{actions && <div class="row">{actions}</div>}</header>}
    {children}
  </section>;
}

export function Badge({tone = 'neutral', children}: {tone?: Tone; children: ComponentChildren}): JSX.Element {
  return <span class={`badge ${tone}`}>{children}</span>;
}

/** Names and values. An entry without a value is left out. */
export function Facts({entries}: {entries: [string, ComponentChildren][]}): JSX.Element {
  return <dl class="facts">
    {entries.filter(([, value]) => value || value === 0).map(([name, value]) => <><dt>{name}</dt><dd>{value}</dd></>)}
  </dl>;
}

interface Tab {
  id: string;
  label: string;
  href: string;
}

export function Tabs({tabs, current}: {tabs: Tab[]; current: string}): JSX.Element {
  const bar = useRef<HTMLElement>(null);
  // On a phone, the current tab may be beyond the edge.
  useEffect(() => void bar.current?.querySelector('[aria-current=page]')?.scrollIntoView({block: 'nearest'}),
    [current, tabs.length]);
  return <nav ref={bar} class="tabs" aria-label="Tabs">
    {tabs.map(({id, label, href}) => <a key={id} href={href} aria-current={id === current && 'page'}>{label}</a>)}
  </nav>;
}
