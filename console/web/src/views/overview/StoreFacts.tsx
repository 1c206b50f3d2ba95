import type {JSX} from 'preact';
import {bytes, count, duration} from '../../ui/format';
import type {Findings} from './findings';

type Fact = [value: string, note: string];

export function StoreFacts({findings}: {findings: Findings}): JSX.Element {
  const facts: [string, Fact][] = [
    ['Store', size(findings)], ['Last backup', backup(findings)], ['Certificates', certificates(findings)],
    ['Alarms', alarms(findings)],
  ];
  return <dl class="store-facts">
    {facts.map(([label, [value, note]]) => <div key={label}>
      <dt class="muted">{label}</dt>
      <dd><strong class="number">{value}</strong><span class="muted" title={note}>{note}</span></dd>
    </div>)}
  </dl>;
}

function size({members}: Findings): Fact {
  const [largest] = [...members].sort((a, b) => (b.dbSizeBytes ?? 0) - (a.dbSizeBytes ?? 0));
  return largest?.dbSizeBytes
    ? [bytes(largest.dbSizeBytes), largest.quotaBytes ? `quota ${bytes(largest.quotaBytes)}` : ''] : ['Unknown', ''];
}

function backup({backups = []}: Findings): Fact {
  const [last] = [...backups].sort((a, b) => (a.ageSeconds ?? Number.MAX_VALUE) - (b.ageSeconds ?? Number.MAX_VALUE));
  if (last?.ageSeconds !== undefined) {
    return [`${duration(last.ageSeconds * 1000)} ago`, `on ${last.server}`];
  }
  const interval = backups.find(each => each.intervalSeconds)?.intervalSeconds;
  return interval ? ['None yet', `one every ${duration(interval * 1000)}`] : ['None', 'none is scheduled'];
}

function certificates(findings: Findings): Fact {
  const [first] = [...findings.certificates].sort((a, b) => Date.parse(a.expires) - Date.parse(b.expires));
  if (!first) {
    return ['Unknown', ''];
  }
  const hasExpired = first.daysLeft <= 0 && Date.parse(first.expires) < Date.now();
  return [hasExpired ? 'Expired' : `${count(first.daysLeft, 'day')} left`, `${first.name} of ${first.owner}`];
}

function alarms(findings: Findings): Fact {
  const distinct = (field: 'type' | 'member'): string =>
    [...new Set(findings.alarms.map(alarm => alarm[field]))].join(', ');
  return findings.alarms.length ? [distinct('type'), `on ${distinct('member')}`] : ['None', ''];
}
