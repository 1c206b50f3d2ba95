import type {RefObject} from 'preact';
import {useLayoutEffect, useState} from 'preact/hooks';

/** Rows that are rendered beyond each edge, so that fast scrolling shows no gap. */
const MARGIN = 8;

export interface VisibleRows {
  first: number;
  end: number;
  /** The height of a row and of the header, in pixels. */
  height: number;
  /** Scrolls just far enough to show a row. */
  reveal: (index: number) => void;
}

/** The range of rows to render in a scrolling element. All rows are as high as the header. */
export function useVisibleRows(scroller: RefObject<HTMLElement | null>, count: number): VisibleRows {
  const [height] = useState(() => Math.round(2.5 * parseFloat(getComputedStyle(document.documentElement).fontSize)));
  const [top, setTop] = useState(0);
  const [capacity, setCapacity] = useState(Math.ceil(innerHeight / height));
  const measure = (): void => {
    setTop(Math.floor((scroller.current?.scrollTop ?? 0) / height));
    setCapacity(Math.ceil(innerHeight / height));
  };
  useLayoutEffect(() => {
    const element = scroller.current;
    element?.addEventListener('scroll', measure, {passive: true});
    addEventListener('resize', measure);
    return () => {
      element?.removeEventListener('scroll', measure);
      removeEventListener('resize', measure);
    };
  }, []);

  function reveal(index: number): void {
    const element = scroller.current;
    if (element) {
      const least = (index + 2) * height - element.clientHeight;
      element.scrollTop = Math.min(index * height, Math.max(least, element.scrollTop));
      measure();
    }
  }

  // After a search, the scroll position may be beyond the last row.
  const start = Math.min(top, count - capacity);
  return {first: Math.max(0, start - MARGIN), end: Math.min(count, top + capacity + MARGIN), height, reveal};
}
