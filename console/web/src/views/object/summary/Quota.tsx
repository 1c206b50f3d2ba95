import type {JSX} from 'preact';
import {quantity} from '../../../api/quantity';
import type {KubeObject} from '../../../api/types';
import {Badge, Card} from '../../../ui/layout';
import type {Amounts} from '../fields';
import type {ObjectTabProps} from '../props';
import {formatAmount} from './amounts';
import {Rows} from './Rows';
import {Share} from './Usage';

interface ResourceQuota extends KubeObject {
  spec?: {
    hard?: Amounts;
    scopes?: string[];
    scopeSelector?: {matchExpressions?: {scopeName: string; operator: string; values?: string[]}[]};
  };
  status?: {used?: Amounts};
}

export function Quota({object}: ObjectTabProps): JSX.Element {
  const {spec: {hard = {}, scopes = [], scopeSelector} = {}, status} = object as ResourceQuota;
  const terms = (scopeSelector?.matchExpressions ?? []).map(({scopeName, operator, values}) =>
    `${scopeName} ${operator}${values ? ` (${values.join(', ')})` : ''}`);
  const scope = [...scopes, ...terms].join(' and ');
  return <Card title="Quota" flush>
    <Rows columns={['Resource', 'Status', 'Used', 'Limit']} items={Object.keys(hard)}
      absence="This quota limits nothing." cells={name => {
        const max = quantity(hard[name]) ?? 0;
        const used = quantity(status?.used?.[name]);
        return [
          name,
          used !== undefined && used >= max
            && <Badge tone={used ? 'warn' : 'neutral'}>{used ? 'Used up' : 'None allowed'}</Badge>,
          used === undefined ? 'Not counted yet' : <Share label="Used" resource={name} value={used} max={max} />,
          formatAmount(name, max),
        ];
      }} />
    {scope && <p class="remark">It counts only objects that match {scope}.</p>}
  </Card>;
}
