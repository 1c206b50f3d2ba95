import type {JSX} from 'preact';
import {Card, Facts} from '../../../ui/layout';
import type {Reference} from '../fields';
import type {ObjectTabProps} from '../props';
import {includesAccount, useBindings} from './bindings';
import {Link} from './Link';
import type {Account} from './references';
import {Grants} from './Roles';

export function ServiceAccount({object}: ObjectTabProps): JSX.Element {
  const {namespace, name} = object.metadata;
  const {secrets, imagePullSecrets, automountServiceAccountToken = true} = object as Account;
  const link = (secret: Reference): JSX.Element =>
    <div><Link kind="Secret" namespace={namespace} name={secret.name} /></div>;
  return <>
    <Card title="Identity">
      <Facts entries={[
        ['User name', <code>system:serviceaccount:{namespace}:{name}</code>],
        ['Token', automountServiceAccountToken ? 'Mounted in its pods by default' : 'Not mounted by default'],
        ['Pull secrets', imagePullSecrets?.map(link)],
        ['Secrets', secrets?.map(link)],
      ]} />
    </Card>
    <Grants title="Roles" showsRole bindings={useBindings(namespace, true)}
      includes={(_, subject) => includesAccount(subject, object.metadata)} />
  </>;
}
