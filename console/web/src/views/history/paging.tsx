import type {JSX} from 'preact';
import {useState} from 'preact/hooks';

const PAGE = 100;

/** The first items of a long list, and the button that shows more. */
export function usePaged<T>(items: T[]): {shown: T[]; moreButton: JSX.Element | false} {
  const [limit, setLimit] = useState(PAGE);
  return {
    shown: items.slice(0, limit),
    moreButton: items.length > limit && <button class="quiet show-more" onClick={() => setLimit(limit + PAGE)}>
      Show more ({items.length - limit} left)
    </button>,
  };
}
