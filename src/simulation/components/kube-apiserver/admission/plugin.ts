import type { WebhookReport } from '../../../../protocol/insides/kube-apiserver.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { ApiRequest, ApiResponse } from '../../../apimachinery/request.ts';
import type { Status } from '../../../apimachinery/status.ts';
import type { Deadline, Process } from '../../../engine/index.ts';
import type { Release } from '../../../versions/index.ts';
import type { UserInfo } from '../authentication.ts';

export type Operation = 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT';

/**
 * The request that an admission plugin evaluates. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/admission/interfaces.go, Attributes.
 */
export interface AdmissionRequest {
  readonly operation: Operation;
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  /** Absent for a DELETE. */
  readonly object: KubeObject | undefined;
  readonly old: KubeObject | undefined;
  readonly user: UserInfo;
  /** How many times the plugin has postponed its decision on this request. */
  readonly attempt: number;
  /** Nothing will be stored. */
  readonly dryRun?: boolean;
  /** Where the client's warnings are collected. */
  readonly warned?: Warned;
  /** Set for a request that the page follows. */
  readonly notes?: AdmissionNotes;
}

/** What admission control did with a request. Nothing in the simulation reads it. */
export interface AdmissionNotes {
  readonly mutatedBy: string[];
  /** The latest state of each webhook call. */
  readonly webhooks: Map<string, WebhookReport>;
  passedMutating?: true;
  /** The validating plugins run only for a valid object. */
  passedValidation?: true;
  passedValidating?: true;
  refusal?: { readonly stage: 'mutating' | 'validating'; readonly plugin: string };
}

/** Collects warnings for the client. */
interface Warned {
  warnings: readonly string[];
}

/** Adds a warning to the response, ignoring duplicates. */
export function warn({ warned }: AdmissionRequest, text: string): void {
  if (warned !== undefined && !warned.warnings.includes(text)) warned.warnings = [...warned.warnings, text];
}

/** Asks for the plugin to be called again after a delay. */
export interface Postponed {
  readonly postponeUs: number;
}

export const isPostponed = (verdict: unknown): verdict is Postponed =>
  typeof verdict === 'object' && verdict !== null && 'postponeUs' in verdict;

/** What plugins can use besides the request: the watch cache and random numbers. */
export interface AdmissionWorld {
  /** The API server's release. Default: v1.32. */
  readonly release?: Release;
  lookup(group: string, resource: string, namespace: string, name: string): KubeObject | undefined;
  /** All objects of a resource in a namespace ('' for all), in order. */
  list(group: string, resource: string, namespace: string): readonly KubeObject[];
  /** An integer in [0, bound). */
  randomInt(bound: number): number;
  /** Returns a random source keyed by `about`, for generating names. */
  chanceFor(about: string): (bound: number) => number;
}

/** The API server's loopback client, for plugins that maintain state in the API. */
export interface Loopback {
  readonly nowUs: number;
  spawn(process: Process<void>): void;
  /** Runs the callback after a delay unless the deadline is canceled. */
  later(delayUs: number, callback: () => void): Deadline;
  request(request: Omit<ApiRequest, 'user' | 'userAgent'>): Process<ApiResponse<unknown>>;
}

/**
 * A mutating plugin may return a different object. A validating plugin returns undefined to admit, or a Status to
 * reject. Plugins are pure except for their caches of shared specs.
 */
export interface AdmissionPlugin {
  readonly name: string;
  /**
   * Returns the object to continue with (the same one if unchanged, undefined for a DELETE), a rejection, or a delay.
   */
  admit?(request: AdmissionRequest): KubeObject | Status | Postponed | undefined;
  validate?(request: AdmissionRequest): Status | undefined;
  /** An asynchronous check that runs after all other plugins. Returns undefined if there is nothing to wait for. */
  settle?(request: AdmissionRequest): Process<Status | undefined> | undefined;
}

/**
 * Builds a plugin's rejection. Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/admission/errors.go,
 * NewForbidden.
 */
export { forbidden } from '../../../apimachinery/status.ts';

/** Returns the name to use in a rejection, even if the object has no name yet. */
export function nameForRefusal(request: AdmissionRequest): string {
  return request.name || request.object?.metadata.name || request.object?.metadata.generateName || 'Unknown';
}

/** Returns whether the request writes a pod itself rather than a subresource. */
export const writesPods = (request: AdmissionRequest): boolean =>
  request.resource === 'pods' && request.group === '' && request.subresource === '';

export const resizesPod = (request: AdmissionRequest): boolean =>
  request.subresource === 'resize' && request.resource === 'pods' && request.group === '';

export const GROUP = 'admissionregistration.k8s.io';
/** Policies and webhooks don't apply to these resources, so that none can block its own removal. */
const exempt = new Set([
  'validatingadmissionpolicies',
  'validatingadmissionpolicybindings',
  'mutatingadmissionpolicies',
  'mutatingadmissionpolicybindings',
  'validatingwebhookconfigurations',
  'mutatingwebhookconfigurations',
]);

export const isExempt = ({ group, resource }: AdmissionRequest): boolean => group === GROUP && exempt.has(resource);
