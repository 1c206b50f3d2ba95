import type {ComponentType, JSX} from 'preact';
import {useEffect, useState} from 'preact/hooks';
import {Loading, Notice} from './states';

/** A component whose code is requested when it is first shown. */
export function lazy<P extends object>(load: () => Promise<{default: ComponentType<P>}>): ComponentType<P> {
  let Loaded: ComponentType<P> | undefined;
  return function Lazy(props: P): JSX.Element {
    const [outcome, setOutcome] = useState<'loaded' | 'failed'>();
    useEffect(() => {
      if (!Loaded) {
        load().then(module => {
          Loaded = module.default;
          setOutcome('loaded');
        }, () => setOutcome('failed'));
      }
    }, []);
    if (Loaded) {
      return <Loaded {...props} />;
    }
    return outcome === 'failed'
      ? <Notice tone="bad" title="This part of the console cannot be loaded">
        The server is unreachable, or has been upgraded. <a href={location.href} target="_self">Reload the page</a>.
      </Notice>
      : <Loading />;
  };
}
