import {useEffect, useState} from 'preact/hooks';

/** A value that several components share. */
export class Shared<T> {
  private readonly listeners = new Set<() => void>();

  constructor(private current: T) {}

  get value(): T {
    return this.current;
  }

  set value(next: T) {
    if (next !== this.current) {
      this.current = next;
      [...this.listeners].forEach(listener => listener());
    }
  }

  /** Returns the function that unsubscribes. */
  subscribe(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  }
}

/** The current value; the component renders again when it changes. */
export function useShared<T>(shared: Shared<T>): T {
  const value = shared.value;
  const [, setSeen] = useState({value});
  useEffect(() => {
    const update = (): void => setSeen({value: shared.value});
    if (shared.value !== value) {
      update();
    }
    return shared.subscribe(update);
  }, [shared]);
  return value;
}
