import type { KubeApiserverInspection, RequestLog } from '../../../protocol/insides/kube-apiserver.ts';
import type { ApiRequest, ApiResponse } from '../../apimachinery/request.ts';
import { forbidden, isStatusFailure, type Status, tooManyRequests } from '../../apimachinery/status.ts';
import type { Actor, CallContext, Process, RandomStream } from '../../engine/index.ts';
import type { Kind, StrategyContext } from '../../kinds/kind.ts';
import { kinds } from '../../kinds/registry.ts';
import type { Release } from '../../versions/index.ts';
import { AdmissionChain } from './admission/chain.ts';
import { admissionPlugins } from './admission/registry.ts';
import { ResourceTable } from './api-resource.ts';
import { Webhooks } from './admission/webhooks.ts';
import { Extensions } from './aggregator/extensions.ts';
import { passOn } from './aggregator/pass-on.ts';
import { AuditLog, AuditRecord } from './audit.ts';
import { requestLog } from './request-log.ts';
import { Access } from './access.ts';
import { anonymous, isPerson, type UserInfo } from './authentication.ts';
import { forbiddenReason } from './authorization.ts';
import { Clock } from './clock.ts';
import { unknownPath } from './errors.ts';
import { showManagers } from './field-manager/present.ts';
import { route } from './handlers/route.ts';
import { recoverPanic } from './panic.ts';
import { defaultInFlightLimits, Seats } from './in-flight.ts';
import { inspectionOf, RequestCounts } from './inspection.ts';
import { loopbackOf, SELF } from './loopback.ts';
import type { KubeApiserverOptions } from './options.ts';
import type { Allocator } from './registry/allocation.ts';
import { ServiceAllocator } from './registry/service-allocator.ts';
import { attributesOf, authorizeRequest } from './request-attributes.ts';
import { RecentRequests, type RequestProgress } from './request-report.ts';
import { inVersion, respond, Scope } from './scope.ts';
import { Passage } from './stations.ts';
import { EtcdClient } from './storage/etcd-client.ts';
import { EtcdClusterClient } from './storage/etcd-cluster-client.ts';
import { LeaseManager } from './storage/event-leases.ts';
import { Storage } from './storage/storage.ts';
import { withErrorValues } from './error-values.ts';
import { podRequestOf } from './pod-requests.ts';
import { modulesToWrite } from './write-modules.ts';

/** The state shared by all requests. It's recreated on every start, because persistent state is in etcd. */
export class ApiServer {
  readonly clock: Clock;
  readonly etcd: EtcdClient;
  readonly storage: Storage;
  readonly resources: ResourceTable;
  readonly leases: LeaseManager;
  readonly admission: AdmissionChain;
  readonly allocators: ReadonlyMap<string, Allocator>;
  readonly counts = new RequestCounts();
  readonly recent = new RecentRequests();
  readonly extensions: Extensions = new Extensions(this);
  readonly reading: Seats;
  readonly writing: Seats;
  readonly strategyContext: StrategyContext;
  readonly self: Actor;
  readonly options: KubeApiserverOptions;
  readonly access: Access;
  private readonly stationsRandom: RandomStream;
  private readonly audit: AuditLog;

  constructor(self: Actor, options: KubeApiserverOptions) {
    const { random } = self.engine;
    const draw = (purpose: string): ((bound: number) => number) => {
      const stream = random.stream(`kube-apiserver/${purpose}`);
      return (bound) => stream.int(bound);
    };
    this.self = self;
    this.options = options;
    this.clock = new Clock(self.engine);
    this.strategyContext = strategyContext(this.clock, draw('strategy'), self.release);
    const etcd = options.etcdMembers
      ? new EtcdClusterClient(self, options.etcdMembers, options.firstEtcdMember)
      : new EtcdClient(self, options.etcd);
    this.etcd = etcd;
    this.storage = new Storage(etcd);
    this.resources = new ResourceTable(self, etcd, options.kinds ?? kinds);
    this.leases = new LeaseManager(self, this.storage);
    const limits = options.inFlight ?? defaultInFlightLimits;
    this.reading = new Seats(self, limits.readOnly);
    this.writing = new Seats(self, limits.mutating);
    this.access = new Access(self, this.resources, options.authorizationModes ?? []);
    this.stationsRandom = random.stream('kube-apiserver/stations');
    this.audit = AuditLog.of(self.machine);
    this.admission = this.makeAdmission(draw('admission'));
    this.allocators = this.makeAllocators();
  }

  handle(request: ApiRequest, context: CallContext): Process<ApiResponse<unknown>> {
    const progress = this.recent.begin(request, this.clock.nowUs);
    return progress ? this.follow(progress, context) : this.process(request, context);
  }

  private *follow(progress: RequestProgress, context: CallContext): Process<ApiResponse<unknown>> {
    this.self.touch();
    const response = yield* this.process(progress.request, context, progress);
    this.recent.finish(progress, response, this.access);
    return response;
  }

  /** Handles one request: takes an in-flight seat, runs the request stages, and writes the audit log. */
  private *process(
    request: ApiRequest,
    context: CallContext,
    progress?: RequestProgress,
  ): Process<ApiResponse<unknown>> {
    const startUs = this.clock.nowUs;
    // Loopback requests skip the queue, because the requests that hold the seats may be waiting for them.
    const seats =
      isLongRunning(request) || request.user === SELF.user ? undefined : isRead(request) ? this.reading : this.writing;
    const passage = Passage.draw(this.stationsRandom);
    if (seats !== undefined && !seats.tryAcquire() && !(yield* seats.acquire())) {
      return this.account(
        request,
        context,
        respond(tooManyRequests('Too many requests, please try again later.', 1)),
        startUs,
        passage,
        undefined,
      );
    }
    // Sleep once for all stages, because their decisions don't depend on when each one runs.
    yield isRead(request) ? passage.readUs : passage.writeUs;
    if (!this.access.open && request.user !== SELF.user) yield* this.access.waitUntilOpen();
    const user = this.access.identify(request);
    if (progress && !isStatusFailure(user)) progress.user = user;
    const starting = this.extensions.prepare(request);
    if (starting) yield* starting;
    const extension = this.extensions.serving(request);
    if (extension !== undefined && !isStatusFailure(user)) {
      const response = yield* passOn(this, extension, request, user, context);
      if (progress) progress.isAuthorized = response.code !== 403;
      seats?.release();
      return this.account(request, context, response, startUs, passage, undefined, user);
    }
    const modules = isRead(request) ? [] : modulesToWrite(request, this.options.controllerModules);
    // `require` starts all the downloads at once.
    if (!this.self.engine.require(modules)) for (const module of modules) yield* module.load();
    if (!this.resources.get(request.group, request.resource))
      yield* this.resources.installLater(request.group, request.resource);
    const scope = isStatusFailure(user) ? user : this.admitToApi(request, user, context);
    if (progress && !isStatusFailure(scope)) this.track(progress, scope);
    let response = isStatusFailure(scope)
      ? respond(scope)
      : inVersion(scope, showManagers(scope, yield* recoverPanic(scope, route(this, scope))));
    if (response.code === 422) response = yield* withErrorValues(response, this.self.release);
    seats?.release();
    return this.account(
      request,
      context,
      response,
      startUs,
      passage,
      isStatusFailure(scope) ? undefined : scope,
      isStatusFailure(user) ? undefined : user,
    );
  }

  inspection(): KubeApiserverInspection {
    return inspectionOf(this);
  }

  /** For the topic `requests/120`, returns the retained requests from number 120 on. */
  details(topic: string): RequestLog | undefined {
    const match = /^requests\/(\d+)$/.exec(topic);
    return match === null ? undefined : requestLog(this.audit, Number(match[1]));
  }

  private track(progress: RequestProgress, scope: Scope): void {
    progress.isAuthorized = true;
    scope.notes = progress.admission;
    this.self.touch();
  }

  /** Authorizes the request and resolves its resource. */
  private admitToApi(request: ApiRequest, user: UserInfo, context: CallContext): Scope | Status {
    const attributes = attributesOf(request, user);
    const verdict = authorizeRequest(this.access, request, attributes);
    if (verdict.decision !== 'allow')
      return forbidden(
        attributes.group,
        attributes.resource,
        attributes.name,
        forbiddenReason(attributes, verdict.reason),
      );
    const scope = this.scopeOf(request, user, context);
    if (scope === undefined) return unknownPath();
    scope.verdict = verdict;
    const { deprecationWarning } = scope.resource.kind;
    if (deprecationWarning !== undefined) scope.warnings = [deprecationWarning];
    return scope;
  }

  private scopeOf(request: ApiRequest, user: UserInfo, context: CallContext): Scope | undefined {
    const resource =
      this.resources.get(request.group, request.resource) ?? this.resources.question(request.group, request.resource);
    if (resource !== undefined && misplaced(request, resource.kind)) return undefined;
    if (resource?.kind.schema !== undefined) return this.customScopeOf(request, user, context);
    if (resource !== undefined && resource.kind.version === request.version)
      return new Scope(request, resource, user, context);
    const alias = this.resources.alias(request.group, request.resource);
    return alias === undefined || alias.kind.version !== request.version
      ? undefined
      : new Scope(request, alias.stored, user, context, alias.conversion);
  }

  private customScopeOf(request: ApiRequest, user: UserInfo, context: CallContext): Scope | undefined {
    const resource = this.resources.version(request.group, request.version, request.resource);
    return resource && new Scope(request, resource, user, context, resource.conversion);
  }

  /** Records the request in the counters and audit log, and completes the response. */
  private account(
    request: ApiRequest,
    context: CallContext,
    response: ApiResponse<unknown>,
    startUs: number,
    passage: Passage,
    scope: Scope | undefined,
    user: UserInfo = anonymous,
  ): ApiResponse<unknown> {
    const { nowUs } = this.clock;
    const committedUs = scope?.committedUs;
    const record = new AuditRecord(
      nowUs,
      startUs,
      committedUs,
      passage,
      request,
      response.code,
      context.span,
      context.kind === 'heartbeat',
      user,
      scope?.verdict,
    );
    this.counts.count(request.verb, response.code, request);
    this.audit.record(record);
    if (scope) this.admission.webhooks.log.finish(scope, response.code);
    this.self.touch();
    const sent = podRequestOf(
      request,
      user,
      record,
      isStatusFailure(response.body) ? (response.body.reason ?? '') : '',
    );
    if (sent) this.self.report(() => sent);
    if (response.code >= 400) this.explain(request, response, record.about, user);
    const given = scope?.warnings ?? [];
    // Retries repeat their warnings, so remove duplicates.
    const warnings = given.length > 1 ? [...new Set(given)] : given;
    return warnings.length === 0 ? response : { code: response.code, body: response.body, warnings };
  }

  /** Records an explanation when a person's request is rejected. */
  private explain(request: ApiRequest, { code, body }: ApiResponse<unknown>, about: string, user: UserInfo): void {
    // A request that fails authentication has no user.
    const isWanted = code === 401 ? request.userAgent?.startsWith('kubectl') : isPerson(user);
    if (!isStatusFailure(body) || !isWanted) return;
    if (code === 401) return this.self.why('kube-apiserver.unauthorized', about, { verb: request.verb });
    if (code === 403 && body.message?.includes(' cannot '))
      return this.self.why('kube-apiserver.forbidden', about, {
        verb: request.verb,
        user: user.name,
        groups: user.groups.join(', '),
        message: body.message,
      });
    if (!isRead(request))
      this.self.why('kube-apiserver.rejected', about, {
        verb: request.verb,
        code,
        reason: body.reason ?? '',
        // kubeadm creates each object, and updates it if it exists.
        ...(body.reason === 'AlreadyExists' && request.userAgent?.startsWith('kubeadm') && { isExpected: true }),
        message: body.message ?? '',
      });
  }

  private makeAdmission(randomInt: (bound: number) => number): AdmissionChain {
    const { resources } = this;
    const world = {
      lookup: (group: string, resource: string, namespace: string, name: string) =>
        resources.get(group, resource)?.cached(namespace, name),
      list: (group: string, resource: string, namespace: string) =>
        resources.get(group, resource)?.cacher.shelves.list(namespace) ?? [],
      count: (group: string, resource: string) => resources.get(group, resource)?.cacher.shelves.size ?? 0,
      kindOf: (group: string, resource: string) => resources.get(group, resource)?.kind,
      resourceOf: (group: string, kind: string) =>
        resources.kinds().find((one) => one.group === group && one.kind === kind)?.resource,
      randomInt,
      release: this.self.release,
      chanceFor: (about: string) => this.self.engine.naming.same('kube-apiserver/admission', about),
    };
    return new AdmissionChain(
      admissionPlugins(world, {
        release: this.self.release,
        notReadyTolerationSeconds: this.options.notReadyTolerationSeconds ?? 300,
        unreachableTolerationSeconds: this.options.unreachableTolerationSeconds ?? 300,
        loopback: loopbackOf(this),
        access: this.access,
      }),
      new Webhooks(this, world),
    );
  }

  private makeAllocators(): ReadonlyMap<string, Allocator> {
    const services = this.resources.get('', 'services');
    if (services === undefined) return new Map();
    const { serviceCidr = '10.96.0.0/16', nodePorts = { first: 30_000, last: 32_767 } } = this.options;
    const allocator = new ServiceAllocator({ serviceCidr, nodePorts, release: this.self.release }, (about) =>
      this.self.engine.naming.next('kube-apiserver/services', about),
    );
    services.cacher.listener = allocator;
    return new Map([[services.id, allocator]]);
  }
}

/** Returns true for a cluster-scoped resource in a namespace, or a named namespaced object outside one. */
function misplaced({ namespace = '', name = '' }: ApiRequest, { namespaced, resource }: Kind): boolean {
  return namespaced ? namespace === '' && name !== '' : namespace !== '' && resource !== 'namespaces';
}

const isLongRunning = ({ verb }: ApiRequest): boolean => verb === 'watch' || verb === 'connect';
const isRead = ({ verb }: ApiRequest): boolean => verb === 'get' || verb === 'list' || verb === 'watch';

function strategyContext(clock: Clock, randomInt: (bound: number) => number, release: Release): StrategyContext {
  return {
    get nowUs(): number {
      return clock.nowUs;
    },
    randomInt,
    release,
  };
}
