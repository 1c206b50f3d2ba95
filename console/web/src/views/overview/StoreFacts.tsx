import type {JSX} from 'preact';
import {bytes, count, duration} from '../../ui/format';
import type {Status} from './status';

type Fact = [value: string, note: string];

export function StoreFacts({status}: {status: Status}): JSX.Element {
  const facts: [string, Fact][] = [
    ['Store', size(status)], ['Last backup', backup(status)], ['Certificates', certificates(status)],
    ['Alarms', alarms(status)],
  ];
  return <dl class="store-facts">
    {facts.map(([label, [value, note]]) => <div key={label}>
      <dt class="muted">{label}</dt>
      <dd><strong class="number">{value}</strong><span class="muted" title={note}>{note}</span></dd>
    </div>)}
  </dl>;
}

function size({members}: Status): Fact {
  const [largest] = [...members].sort((a, b) => (b.dbSizeBytes ?? 0) - (a.dbSizeBytes ?? 0));
  return largest?.dbSizeBytes
    ? [bytes(largest.dbSizeBytes), largest.quotaBytes ? `quota ${bytes(largest.quotaBytes)}` : ''] : ['Unknown', ''];
}

function backup({backups = []}: Status): Fact {
  const [last] = [...backups].sort((a, b) => (a.ageSeconds ?? Number.MAX_VALUE) - (b.ageSeconds ?? Number.MAX_VALUE));
  if (last?.ageSeconds !== undefined) {
    return [`${duration(last.ageSeconds * 1000)} ago`, `on ${last.server}`];
  }
  const interval = backups.find(each => each.intervalSeconds)?.intervalSeconds;
  return interval ? ['None yet', `one every ${duration(interval * 1000)}`] : ['None', 'none is scheduled'];
}

function certificates(status: Status): Fact {
  const [first] = [...status.certificates].sort((a, b) => Date.parse(a.expires) - Date.parse(b.expires));
  if (!first) {
    return ['Unknown', ''];
  }
  const hasExpired = first.daysLeft <= 0 && Date.parse(first.expires) < Date.now();
  return [hasExpired ? 'Expired' : `${count(first.daysLeft, 'day')} left`, `${first.name} of ${first.owner}`];
}

function alarms(status: Status): Fact {
  const distinct = (field: 'type' | 'member'): string =>
    [...new Set(status.alarms.map(alarm => alarm[field]))].join(', ');
  return status.alarms.length ? [distinct('type'), `on ${distinct('member')}`] : ['None', ''];
}
