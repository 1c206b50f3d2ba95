import type {JSX} from 'preact';
import {listLink} from '../../../app/links';
import {Card} from '../../../ui/layout';
import {idOf, pairs} from '../fields';
import type {ObjectTabProps} from '../props';
import {LongText} from './LongText';

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

export function Labels({kind, object: {metadata}}: ObjectTabProps): JSX.Element {
  const labels = pairs(metadata.labels);
  // This annotation repeats the values of a Secret.
  const annotations = Object.entries(metadata.annotations ?? {})
    .filter(([key]) => key !== LAST_APPLIED || idOf(kind) !== 'secrets');
  return <Card title="Labels and annotations">
    <div class="stack">
      {labels.length > 0 && <div class="row">{labels.map(label =>
        <a key={label} class="badge info" href={listLink(kind, metadata.namespace, {labels: label})}>{label}</a>)}
      </div>}
      {annotations.length > 0 && <dl class="annotations small">{annotations.map(([key, value]) =>
        <div key={key}><dt class="muted">{key}</dt><dd><LongText text={value} /></dd></div>)}
      </dl>}
      {labels.length + annotations.length === 0 && <span class="muted">None</span>}
    </div>
  </Card>;
}
