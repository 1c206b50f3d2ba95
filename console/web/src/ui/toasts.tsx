import type {JSX} from 'preact';
import {Shared, useShared} from './state';
import {Notice, type Tone} from './states';

const SHOWN_MILLISECONDS = 5000;
const shown = new Shared<{text: string; tone: Tone}[]>([]);

/** Briefly reports the result of an action. */
export function toast(text: string, tone: Tone = 'good'): void {
  const added = {text, tone};
  shown.value = [...shown.value.slice(-2), added];
  setTimeout(() => shown.value = shown.value.filter(each => each !== added), SHOWN_MILLISECONDS);
}

export function Toasts(): JSX.Element {
  return <div class="toasts stack" aria-live="polite">
    {useShared(shown).map(({text, tone}, index) => <Notice key={index} tone={tone}>{text}</Notice>)}
  </div>;
}
