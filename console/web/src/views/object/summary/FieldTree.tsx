import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {count} from '../../../ui/format';
import {Card} from '../../../ui/layout';
import type {ObjectTabProps} from '../props';
import {LongText} from './LongText';

const OPEN_LEVELS = 3;
const OPEN_ENTRIES = 20;
const SHOWN_ENTRIES = 200;

/** All fields other than type and metadata, for a kind that has no summary of its own. */
export function FieldTree({object: {apiVersion, kind, metadata, ...fields}}: ObjectTabProps): JSX.Element | null {
  return Object.keys(fields).length === 0 ? null : <Card title="Fields"><Fields value={fields} level={0} /></Card>;
}

function Fields({value, level}: {value: object; level: number}): JSX.Element {
  const entries = Object.entries(value) as [string, unknown][];
  return <ul class="tree">
    {entries.slice(0, SHOWN_ENTRIES).map(([name, field]) =>
      <li key={name}><Field name={Array.isArray(value) ? `[${name}]` : name} value={field} level={level} /></li>)}
    {entries.length > SHOWN_ENTRIES && <li class="muted">and {entries.length - SHOWN_ENTRIES} more</li>}
  </ul>;
}

function Field({name, value, level}: {name: string; value: unknown; level: number}): JSX.Element {
  const size = isNested(value) ? Object.keys(value).length : 0;
  // Closed parts are not rendered: the schema of a CRD has thousands of fields.
  const [isOpen, setOpen] = useState(level < OPEN_LEVELS && size <= OPEN_ENTRIES && name !== 'conditions');
  if (!isNested(value) || size === 0 || (Array.isArray(value) && !value.some(isNested))) {
    const text = typeof value === 'string' ? value : JSON.stringify(value);
    return <><span class="muted">{name}:</span> <LongText text={text} /></>;
  }
  return <details open={isOpen} onToggle={event => setOpen(event.currentTarget.open)}>
    <summary>{name} {!isOpen && <span class="muted">{count(size, Array.isArray(value) ? 'item' : 'field')}</span>}
    </summary>
    {isOpen && <Fields value={value} level={level + 1} />}
  </details>;
}

function isNested(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
