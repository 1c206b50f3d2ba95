import type {JSX} from 'preact';
import {listLink} from '../../../app/links';
import {Card} from '../../../ui/layout';
import {pairs} from '../fields';
import type {ObjectTabProps} from '../props';
import {LongText} from './LongText';

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

export function Labels({kind, object: {metadata}}: ObjectTabProps): JSX.Element | null {
  const labels = pairs(metadata.labels);
  // This annotation repeats the whole object, including the values of a Secret.
  const annotations = Object.entries(metadata.annotations ?? {}).filter(([key]) => key !== LAST_APPLIED);
  return labels.length + annotations.length === 0 ? null : <Card title="Labels and annotations">
    <div class="stack">
      {labels.length > 0 && <div class="row">{labels.map(label =>
        <a key={label} class="badge info" href={listLink(kind, metadata.namespace, {labels: label})}>{label}</a>)}
      </div>}
      {annotations.length > 0 && <dl class="annotations small">{annotations.map(([key, value]) =>
        <div key={key}><dt class="muted">{key}</dt><dd><LongText text={value} /></dd></div>)}
      </dl>}
    </div>
  </Card>;
}
