import type {JSX} from 'preact';
import {useState} from 'preact/hooks';

const SHORT = 120;

/** A text that shows only its beginning until it is opened. */
export function LongText({text}: {text: string}): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  if (text.length <= SHORT) {
    return <>{text}</>;
  }
  return <details onToggle={event => setOpen(event.currentTarget.open)}>
    <summary class="truncate">{text.slice(0, SHORT)}…</summary>
    {isOpen && <pre tabIndex={0}>{text}</pre>}
  </details>;
}
