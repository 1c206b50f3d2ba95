const MACROS: Record<string, string> = {
  '@hourly': '0 * * * *', '@daily': '0 0 * * *', '@midnight': '0 0 * * *', '@weekly': '0 0 * * 0',
  '@monthly': '0 0 1 * *',
};
const WEEKDAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
const NUMBER = /^\d+$/;

/** A common cron schedule in words; undefined for any other. */
export function scheduleWords(schedule: string): string | undefined {
  const [minute = '', hour = '', day = '', month, weekday = '', extra] = (MACROS[schedule] ?? schedule).split(/\s+/);
  const time = timeWords(minute, hour);
  const days = dayWords(day, weekday);
  return month === '*' && !extra && time && days ? `${time}, ${days}` : undefined;
}

function timeWords(minute: string, hour: string): string | undefined {
  if (!NUMBER.test(minute)) {
    return hour === '*' ? every(minute, 60, 'minute') : undefined;
  }
  if (NUMBER.test(hour)) {
    return `At ${hour.padStart(2, '0')}:${minute.padStart(2, '0')}`;
  }
  const hours = every(hour, 24, 'hour');
  return hours && `${hours} at minute ${Number(minute)}`;
}

/** A step that does not divide its range has uneven intervals. */
function every(field: string, range: number, unit: string): string | undefined {
  const step = field === '*' ? 1 : Number(/^\*\/(\d+)$/.exec(field)?.[1]);
  return step === 1 ? `Every ${unit}` : range % step === 0 ? `Every ${step} ${unit}s` : undefined;
}

function dayWords(day: string, weekday: string): string | undefined {
  if (weekday === '*') {
    return day === '*' ? 'every day' : NUMBER.test(day) ? `on day ${Number(day)} of the month` : undefined;
  }
  return day === '*' && /^[0-6]([,-][0-6])*$/.test(weekday)
    ? `on ${weekday.replace(/./g, sign => WEEKDAYS[Number(sign)] ?? (sign === '-' ? ' to ' : ' and '))}` : undefined;
}
