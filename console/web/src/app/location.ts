import {withQuery, type Parameters} from '../api/paths';
import {Shared, useShared} from '../ui/state';
import {mayLeave} from './leaving';

const current = new Shared(new URL(location.href));

/** The tabs of an object are one page, whose unfinished work continues. */
function mayGoTo(href: string): boolean {
  const pageOf = ({pathname, searchParams}: URL): string => `${pathname}?${searchParams.get('namespace')}`;
  return pageOf(new URL(href, location.href)) === pageOf(current.value) || mayLeave();
}

export function navigate(href: string, {replace = false} = {}): void {
  if (replace) {
    history.replaceState(null, '', href);
  } else if (mayGoTo(href)) {
    history.pushState(null, '', href);
    scrollTo(0, 0);
  }
  current.value = new URL(location.href);
}

export function useLocation(): URL {
  return useShared(current);
}

/** The current URL with these query parameters changed; an empty or undefined one is removed. */
export function here(changes: Parameters): string {
  return withQuery(location.pathname, {...Object.fromEntries(new URLSearchParams(location.search)), ...changes});
}

/** State that is kept in the URL, so that links can be shared. Changing it adds nothing to the browser's history. */
export function useParameter(name: string): [string, (value: string) => void] {
  return [useLocation().searchParams.get(name) ?? '', value => navigate(here({[name]: value}), {replace: true})];
}

/** The namespace that is chosen in the header; "" means all. */
export function useNamespace(): string {
  return useParameter('namespace')[0];
}

addEventListener('popstate', () => {
  if (mayGoTo(location.href)) {
    current.value = new URL(location.href);
  } else {
    history.pushState(null, '', current.value);
  }
});

// Views use ordinary links, so that copying them and opening them in a new tab work.
addEventListener('click', event => {
  const link = event.target instanceof Element ? event.target.closest('a[href]') : null;
  const href = link?.getAttribute('href') ?? '';
  const isPlain = event.button === 0 && !(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey);
  if (href.startsWith('/ui/') && isPlain && !link?.hasAttribute('target') && !event.defaultPrevented) {
    event.preventDefault();
    navigate(href);
  }
});
