import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import type {KubeObject} from '../../../api/types';
import {bytes} from '../../../ui/format';
import {Card} from '../../../ui/layout';
import {decodeUtf8} from '../../store/bytes';
import type {ObjectTabProps} from '../props';

interface WithData extends KubeObject {
  data?: Record<string, string>;
  binaryData?: Record<string, string>;
}

/** The keys of a ConfigMap or a Secret. The values of a Secret are not in the document until they are revealed. */
export function Data({kind, object}: ObjectTabProps): JSX.Element {
  const {data = {}, binaryData = {}} = object as WithData;
  const isSecret = kind.resource === 'secrets';
  const texts = Object.entries(isSecret ? {} : data);
  const encoded = Object.entries(isSecret ? data : binaryData);
  return <Card title="Data">
    <div class="stack">
      {texts.map(([name, text]) => <div key={name} class="entry"><h3>{name}</h3><pre tabIndex={0}>{text}</pre></div>)}
      {encoded.map(([name, base64]) => <Hidden key={name} name={name} base64={base64 ?? ''} />)}
      {texts.length + encoded.length === 0 && <span class="muted">None</span>}
    </div>
  </Card>;
}

function Hidden({name, base64}: {name: string; base64: string}): JSX.Element {
  const [isRevealed, setRevealed] = useState(false);
  const raw = atob(base64);
  const text = isRevealed ? decodeUtf8(raw) : undefined;
  const verb = isRevealed ? 'Hide' : 'Reveal';
  return <div class="entry">
    <div class="row">
      <h3>{name}</h3>
      <span class="muted grow">{bytes(raw.length)}{isRevealed && text === undefined && ', binary, in Base64'}</span>
      <button aria-label={`${verb} ${name}`} onClick={() => setRevealed(!isRevealed)}>{verb}</button>
    </div>
    {isRevealed && <pre tabIndex={0}>{text ?? base64}</pre>}
  </div>;
}
