import type {ComponentChildren, JSX} from 'preact';
import {useLayoutEffect, useRef} from 'preact/hooks';

interface Props {
  label: string;
  /** The button that has opened it, and that closes it again. */
  anchor: HTMLElement;
  onClose: () => void;
  /** Links and buttons with the role "menuitem". */
  children: ComponentChildren;
}

/** A menu beside its button. It is open for as long as it is rendered. */
export function Menu({label, anchor, onClose, children}: Props): JSX.Element {
  const menu = useRef<HTMLDivElement>(null);
  // Measured once, because a live table may move or remove the button.
  const {top, bottom, right} = useRef(anchor.getBoundingClientRect()).current;
  useLayoutEffect(() => {
    const closeIfMoved = (): void => void (anchor.getBoundingClientRect().top !== top && onClose());
    menu.current?.focus({preventScroll: true});
    addEventListener('scroll', closeIfMoved, true);
    return () => removeEventListener('scroll', closeIfMoved, true);
  }, []);

  function move(event: KeyboardEvent): void {
    const items = [...menu.current?.querySelectorAll<HTMLElement>('[role=menuitem]') ?? []];
    const from = items.indexOf(event.target as HTMLElement);
    const targets: Record<string, number> = {ArrowDown: from + 1, ArrowUp: Math.max(0, from) - 1, Home: 0, End: -1};
    const target = targets[event.key];
    if (target !== undefined) {
      event.preventDefault();
      items.at(target % items.length)?.focus();
    } else if (event.key === 'Escape' || event.key === 'Tab') {
      event.preventDefault();
      anchor.focus();
      onClose();
    }
  }

  function leave({relatedTarget}: FocusEvent): void {
    if (relatedTarget !== anchor && !menu.current?.contains(relatedTarget as Node | null)) {
      onClose();
    }
  }

  const {clientWidth, clientHeight} = document.documentElement;
  const below = clientHeight - bottom;
  const side = below > top ? {top: `${bottom}px`} : {bottom: `${clientHeight - top}px`};
  return <div ref={menu} class="popup-menu" role="menu" aria-label={label} tabIndex={-1} onKeyDown={move}
    style={{...side, right: `${Math.max(0, clientWidth - right)}px`, maxHeight: `${Math.max(top, below)}px`}}
    onFocusOut={leave}>
    <div class="muted small truncate" aria-hidden="true">{label}</div>
    {children}
  </div>;
}
