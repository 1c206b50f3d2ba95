// The fields of built-in kinds that the views read.
import type {Condition, Kind, KubeObject, Metadata} from '../../api/types';

export type Amounts = Record<string, string>;

export interface Container {
  name: string;
  image?: string;
  command?: string[];
  args?: string[];
  restartPolicy?: string;
  ports?: {containerPort: number; protocol?: string; name?: string}[];
  resources?: {requests?: Amounts; limits?: Amounts};
  volumeMounts?: {name: string; mountPath: string; readOnly?: boolean}[];
}

export interface ContainerState {
  running?: {startedAt?: string};
  waiting?: {reason?: string; message?: string};
  terminated?: {reason?: string; message?: string; exitCode: number; finishedAt?: string};
}

export interface ContainerStatus {
  name: string;
  ready?: boolean;
  restartCount?: number;
  state?: ContainerState;
  lastState?: ContainerState;
}

export interface Volume {
  name: string;
  emptyDir?: object;
  configMap?: {name: string};
  secret?: {secretName: string};
  persistentVolumeClaim?: {claimName: string};
}

export interface PodSpec {
  containers?: Container[];
  initContainers?: Container[];
  ephemeralContainers?: Container[];
  volumes?: Volume[];
  overhead?: Amounts;
  nodeName?: string;
  nodeSelector?: Record<string, string>;
  serviceAccountName?: string;
  restartPolicy?: string;
  priorityClassName?: string;
}

export interface Pod extends KubeObject {
  spec?: PodSpec;
  status?: {
    phase?: string;
    reason?: string;
    message?: string;
    podIPs?: {ip: string}[];
    qosClass?: string;
    conditions?: Condition[];
    containerStatuses?: ContainerStatus[];
    initContainerStatuses?: ContainerStatus[];
    ephemeralContainerStatuses?: ContainerStatus[];
  };
}

export interface PodTemplate {
  metadata?: Partial<Metadata>;
  spec?: PodSpec;
}

export interface Workload extends KubeObject {
  spec?: {
    replicas?: number;
    paused?: boolean;
    template?: PodTemplate;
    jobTemplate?: {spec?: {template?: PodTemplate}};
    strategy?: {type?: string};
    updateStrategy?: {type?: string};
  };
}

export interface Node extends KubeObject {
  spec?: {unschedulable?: boolean; podCIDRs?: string[]; taints?: {key: string; value?: string; effect: string}[]};
  status?: {capacity?: Amounts; allocatable?: Amounts; conditions?: Condition[]};
}

export interface Service extends KubeObject {
  spec?: {
    selector?: Record<string, string>;
    ports?: {name?: string; port: number; protocol?: string; targetPort?: number | string; nodePort?: number}[];
  };
}

/** The name that kubectl accepts, such as "pods" or "deployments.apps". */
export function idOf({group, resource}: Kind): string {
  return group ? `${resource}.${group}` : resource;
}

export function hasFinished({status}: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed';
}

export function isReady(node: Node): boolean {
  return node.status?.conditions?.some(({type, status}) => type === 'Ready' && status === 'True') ?? false;
}

/** "a=1", "b=2". */
export function pairs(map: Record<string, string> = {}): string[] {
  return Object.entries(map).map(([key, value]) => `${key}=${value}`);
}
