import type {JSX} from 'preact';
import {useEffect, useState} from 'preact/hooks';
import {discover} from '../api/discovery';
import {asError, rejections} from '../api/http';
import {useLoad} from '../api/load';
import {checkSession, logIn, useSession} from '../api/session';
import {useShared} from '../ui/state';
import {Async} from '../ui/states';
import {navigate, useLocation} from './location';
import {Login, signOnFailure} from './Login';
import {Routes} from './routes';
import {Shell} from './Shell';

const DISCOVERY_PERIOD = 60_000;

export function App(): JSX.Element {
  const session = useSession();
  const link = new URLSearchParams(useLocation().hash.slice(1));
  const [ticket, linkError] = [link.get('ticket'), link.get('error')];
  const [problem, setProblem] = useState<string>();
  const first = useLoad(async signal => {
    if (ticket) {
      await logIn({ticket}).catch((cause: unknown) => setProblem(asError(cause).message));
    } else if (linkError) {
      setProblem(signOnFailure(linkError));
    }
    if (ticket || linkError) {
      navigate(location.pathname + location.search, {replace: true});
    }
    return checkSession(signal);
  }, [ticket, linkError]);

  const rejected = useShared(rejections);
  useEffect(() => {
    if (rejected && session.user) {
      checkSession().then(({user}) => setProblem(user ? undefined : 'Your session has ended. Log in again.'), () => {});
    }
  }, [rejected]);

  return <Async of={first}>{() => session.user ? <Console /> : <Login problem={problem} />}</Async>;
}

function Console(): JSX.Element {
  const isStore = useSession().mode === 'store';
  const kinds = useLoad(async signal => isStore ? [] : await discover(signal), [isStore], DISCOVERY_PERIOD);
  return <Shell><Async of={{data: kinds.data, error: kinds.data ? undefined : kinds.error}}>
    {() => <Routes />}
  </Async></Shell>;
}
