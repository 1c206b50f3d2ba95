export interface OwnerReference {
  apiVersion: string;
  kind: string;
  name: string;
  uid: string;
  controller?: boolean;
}

export interface Metadata {
  name: string;
  namespace?: string;
  uid?: string;
  resourceVersion?: string;
  generation?: number;
  creationTimestamp?: string;
  deletionTimestamp?: string;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
  ownerReferences?: OwnerReference[];
  finalizers?: string[];
  managedFields?: unknown[];
}

/** Any API object. A view narrows it to the fields that it reads. */
export interface KubeObject {
  apiVersion?: string;
  kind?: string;
  metadata: Metadata;
  spec?: unknown;
  status?: unknown;
}

export interface Condition {
  type: string;
  status: string;
  reason?: string;
  message?: string;
  lastTransitionTime?: string;
}

/** Enough to address a resource. The core group is "". */
export interface Resource {
  group: string;
  version: string;
  resource: string;
}

/** A resource in its preferred version, as discovery describes it. */
export interface Kind extends Resource {
  kind: string;
  namespaced: boolean;
  verbs: string[];
  shortNames: string[];
  subresources: string[];
}

/** One version of an object in the history. */
export interface Change extends Resource {
  kind: string;
  namespace: string;
  name: string;
  uid: string;
  revision: string;
  time: string;
  user?: string;
  operation: 'create' | 'update' | 'delete' | 'existing';
  subresource?: string;
  manager?: string;
  terminating?: boolean;
  /** True for the update that began a deletion. */
  deletionRequested?: boolean;
  /** The deletion of a namespace or an owner that this change follows from. */
  cause?: Change;
  /** In a past state, the later change that explains why the object differs now. */
  next?: Change;
}
