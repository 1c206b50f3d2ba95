import type {JSX} from 'preact';
import {useMemo, useState} from 'preact/hooks';
import {bytes} from '../../ui/format';
import {Notice} from '../../ui/states';
import type {Bytes} from './bytes';
import {display, formatsOf, type Format} from './display';

const FIRST_CHARACTERS = 100_000;

/** A value as JSON, text or hexadecimal. */
export function Value({value}: {value: Bytes}): JSX.Element {
  const formats = useMemo(() => formatsOf(value), [value]);
  const [chosen, choose] = useState<Format>();
  const [showsAll, setShowsAll] = useState(false);
  const format = chosen && formats.includes(chosen) ? chosen : formats[0];
  const text = useMemo(() => display(value, format), [value, format]);
  if (!value) {
    return <p class="muted">The value is empty.</p>;
  }
  return <>
    {value.startsWith('k8s:enc:')
      && <Notice tone="info">This value is encrypted, and is shown as it is stored.</Notice>}
    <div class="row" role="group" aria-label="Format">
      <span class="grow muted">{bytes(value.length)}</span>
      {formats.map(each => <button key={each} class="quiet store-format" aria-pressed={each === format}
        onClick={() => choose(each)}>{each}</button>)}
    </div>
    <pre class={format === 'Hex' ? 'store-value' : 'store-value wrapped'} tabIndex={0} role="region" aria-label="Value">
      {showsAll ? text : text.slice(0, FIRST_CHARACTERS)}
    </pre>
    {!showsAll && text.length > FIRST_CHARACTERS && <button onClick={() => setShowsAll(true)}>Show the rest</button>}
  </>;
}
