import {duration} from '../../ui/format';
import type {Column, Row} from './table';

const UNITS: Record<string, number> = {s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000, y: 365 * 86_400_000};
const AGES = new Set(['Age', 'Last Seen', 'First Seen', 'Last Schedule']);

/** The milliseconds of a duration in kubectl's style, such as 3m10s. */
export function parseDuration(text: string): number | undefined {
  return /^(\d+[smhdy])+$/.test(text)
    ? [...text.matchAll(/(\d+)(.)/g)].reduce((sum, [, count, unit = '']) => sum + Number(count) * (UNITS[unit] ?? 0), 0)
    : undefined;
}

export function isAge({name, type}: Column): boolean {
  return type === 'date' || AGES.has(name);
}

/** The time from which the age in a cell counts, in milliseconds. */
export function timeOf(column: Column, text: string, {metadata, received}: Row): number | undefined {
  const age = parseDuration(text);
  if (age === undefined) {
    return /^\d{4}-\d\d-\d\dT/.test(text) && Date.parse(text) || undefined;
  }
  // The server rounds ages down. A custom resource may use the name "Age" for the age of something else.
  const created = Date.parse(metadata.creationTimestamp ?? '');
  const isCreation = column.name === 'Age' && Math.abs(received - created - age) <= Math.max(5000, age / 2);
  return isCreation ? created : received - age;
}

/** Advances the age in a text such as "3 (5m ago)". */
export function advanced(text: string, elapsed: number): string {
  return text.replace(/\((\w+) ago\)$/, (all, age: string) => {
    const milliseconds = parseDuration(age);
    return milliseconds === undefined ? all : `(${duration(milliseconds + elapsed)} ago)`;
  });
}
