import type {Kind} from '../../api/types';
import {toYaml} from '../../editor/yaml';
import {apiVersionOf} from '../list/names';

const LABELS = {app: 'example'};
const POD = {containers: [{name: 'main', image: 'nginx'}]};
const PODS = {selector: {matchLabels: LABELS}, template: {metadata: {labels: LABELS}, spec: POD}};
const TASK = {name: 'main', image: 'busybox:1.36', command: ['echo', 'hello']};
const JOB = {template: {spec: {restartPolicy: 'Never', containers: [TASK]}}};

/** The fields that the common kinds require, by group and kind. */
const FIELDS: Record<string, object> = {
  '/ConfigMap': {data: {key: 'value'}},
  '/PersistentVolumeClaim': {spec: {accessModes: ['ReadWriteOnce'], resources: {requests: {storage: '1Gi'}}}},
  '/Pod': {spec: POD},
  '/Secret': {stringData: {key: 'value'}},
  '/Service': {spec: {selector: LABELS, ports: [{port: 80}]}},
  'apps/DaemonSet': {spec: PODS},
  'apps/Deployment': {spec: {replicas: 1, ...PODS}},
  'apps/StatefulSet': {spec: {replicas: 1, ...PODS}},
  'batch/CronJob': {spec: {schedule: '0 * * * *', jobTemplate: {spec: JOB}}},
  'batch/Job': {spec: JOB},
};

/** A text from which to start a new object. */
export function template(of: Kind): string {
  const {group, kind} = of;
  return toYaml({apiVersion: apiVersionOf(of), kind, metadata: {name: 'example'}, ...FIELDS[`${group}/${kind}`]});
}
