import type {JSX} from 'preact';
import {useKinds} from '../../api/discovery';
import {core} from '../../api/paths';
import {objectLink} from '../../app/links';
import {Age, useNow} from '../../ui/Age';
import {Badge} from '../../ui/layout';
import type {Column, Row} from './table';
import {advanced, isAge, timeOf} from './times';
import {toneOfCell} from './tones';

interface Props {
  column: Column;
  text: string;
  row: Row;
}

/** A value from the server's table: an age that keeps counting, a badge, a link or plain text. */
export function Cell({column, text, row}: Props): JSX.Element {
  const time = isAge(column) ? timeOf(column, text, row) : undefined;
  if (time !== undefined) {
    return <Age time={new Date(time).toISOString()} />;
  }
  const tone = toneOfCell(column, text, row);
  if (tone) {
    return <Badge tone={tone}>{text}</Badge>;
  }
  if (text === '<none>' || text === '<unset>') {
    return <span class="muted">–</span>;
  }
  if (text.endsWith(' ago)')) {
    return <Counting text={text} row={row} />;
  }
  if (column.name === 'Node' && text) {
    return <a href={objectLink(core('nodes'), undefined, text)}>{text}</a>;
  }
  return column.name === 'Object' ? <EventSubject text={text} row={row} /> : <>{text}</>;
}

function Counting({text, row}: Omit<Props, 'column'>): JSX.Element {
  return <>{advanced(text, Math.max(0, useNow() - row.received))}</>;
}

/** The table of events names an object as "pod/web", without its group. */
function EventSubject({text, row}: Omit<Props, 'column'>): JSX.Element {
  const [singular, name] = text.split('/');
  const kind = useKinds().find(each => each.kind.toLowerCase() === singular);
  return kind && name ? <a href={objectLink(kind, row.metadata.namespace, name)}>{text}</a> : <>{text}</>;
}
