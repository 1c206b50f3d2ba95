import {Shared} from '../ui/state';

const KEY = 'keelson-theme';
const system = matchMedia('(prefers-color-scheme: dark)');

/** For components that cannot take their colors from CSS. */
export const theme = new Shared<'light' | 'dark'>('light');

export function applyTheme(): void {
  const chosen = localStorage.getItem(KEY);
  const next = (chosen ? chosen === 'dark' : system.matches) ? 'dark' : 'light';
  document.documentElement.dataset['theme'] = next;
  theme.value = next;
}

/** Choosing the system's theme follows the system again. */
export function toggleTheme(): void {
  const wantsDark = theme.value === 'light';
  if (wantsDark === system.matches) {
    localStorage.removeItem(KEY);
  } else {
    localStorage.setItem(KEY, wantsDark ? 'dark' : 'light');
  }
  applyTheme();
}

system.addEventListener('change', applyTheme);
