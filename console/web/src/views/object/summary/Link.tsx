import type {JSX} from 'preact';
import {useCan} from '../../../api/access';
import {useKinds} from '../../../api/discovery';
import {objectLink} from '../../../app/links';

interface Props {
  group?: string;
  kind: string;
  namespace?: string;
  name: string;
  /** The default is the name. */
  text?: string;
}

/** Another object, as a link if the user may read its kind. */
export function Link({group = '', kind, namespace, name, text = name}: Props): JSX.Element {
  const found = useKinds().find(each => each.group === group && each.kind === kind);
  // Without the name, one review serves all links to a kind.
  const mayGet = useCan(found && {verb: 'get', ...found, namespace: found.namespaced ? namespace : undefined});
  return found && mayGet && name ? <a href={objectLink(found, namespace, name)}>{text}</a> : <>{text}</>;
}

/** Such as "ConfigMap settings". */
export function KindLink(props: Props): JSX.Element {
  return <Link {...props} text={`${props.kind} ${props.text ?? props.name}`} />;
}
