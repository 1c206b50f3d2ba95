import type {JSX} from 'preact';

const CIRCLE = 'M8 1.5a6.5 6.5 0 1 0 0 13a6.5 6.5 0 0 0 0-13';

const PATHS = {
  check: 'M3 8.5l3.2 3.2L13 4.7',
  close: 'M4 4l8 8M12 4l-8 8',
  right: 'M6 3.5L10.5 8L6 12.5',
  down: 'M3.5 6L8 10.5L12.5 6',
  plus: 'M8 3v10M3 8h10',
  search: 'M7 2.5a4.5 4.5 0 1 0 0 9a4.5 4.5 0 0 0 0-9M10.4 10.4L14 14',
  menu: 'M2.5 4h11M2.5 8h11M2.5 12h11',
  more: 'M8 2.5a.5.5 0 1 0 .01 0M8 7.5a.5.5 0 1 0 .01 0M8 12.5a.5.5 0 1 0 .01 0',
  exit: 'M6.5 2.5h-4v11h4M6.5 8H14M11 5l3 3l-3 3',
  moon: 'M13.5 9.6A5.8 5.8 0 1 1 6.4 2.5a5.3 5.3 0 0 0 7.1 7.1z',
  sun: 'M8 5.2a2.8 2.8 0 1 0 0 5.6a2.8 2.8 0 0 0 0-5.6M8 1v1.2M8 13.8V15M1 8h1.2M13.8 8H15'
    + 'M3 3l.9.9M12.1 12.1l.9.9M3 13l.9-.9M12.1 3.9L13 3',
  good: `${CIRCLE}M5.2 8.2l2 2l3.6-4`,
  info: `${CIRCLE}M8 7.5V11M8 5v.1`,
  neutral: `${CIRCLE}M5.5 8h5`,
  warn: 'M8 2l6.5 11.5h-13zM8 6.5v3M8 11.5v.1',
  bad: `${CIRCLE}M5.8 5.8l4.4 4.4M10.2 5.8l-4.4 4.4`,
};

/** Decoration only: the text or label beside it has to say the same. Each tone has an icon of its name. */
export function Icon({name, size = 16}: {name: keyof typeof PATHS; size?: number}): JSX.Element {
  return <svg class="icon" width={size} height={size} viewBox="0 0 16 16" aria-hidden="true" fill="none"
    stroke="currentColor" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
    <path d={PATHS[name]} />
  </svg>;
}

export function Logo({size}: {size: number}): JSX.Element {
  const href = document.querySelector<HTMLLinkElement>('link[rel=icon]')?.href;
  return <img class="icon" src={href} width={size} height={size} alt="" />;
}
