import type { InspectionOf } from '../../../protocol/insides/index.ts';
import type { Lease } from 'kubernetes-types/coordination/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import {
  candidateIdentity,
  Client,
  EventRecorder,
  LeaderElector,
  SharedInformerFactory,
} from '../../client-go/index.ts';
import type { Actor, Process, Program } from '../../engine/index.ts';
import { type ContextParts, ControllerContext } from './context.ts';
import { controllersFlag } from './controllers-flag.ts';
import { type ControllerDescriptor, controllers } from './controllers.ts';
import { configOf, type ControllerManagerOptions, isControllerEnabled } from './options.ts';

/**
 * Runs kube-controller-manager: acquires leadership, starts the enabled controllers, and exits if it loses the Lease.
 * Source: kubernetes v1.32 cmd/kube-controller-manager/app/controllermanager.go, Run and StartControllers.
 */
export function kubeControllerManagerProgram(options: ControllerManagerOptions): Program {
  return function* (self: Actor): Process<void> {
    const client = new Client(self, options.server, {
      user: 'system:kube-controller-manager',
      userAgent: 'kube-controller-manager',
      qps: 20,
      burst: 30,
    });
    const identity = candidateIdentity(self);
    const elector = new LeaderElector(client, {
      namespace: 'kube-system',
      name: 'kube-controller-manager',
      identity,
      ...options.election,
    });
    const running: ControllerContext[] = [];
    const elects = options.leaderElect ?? true;
    self.inspect = (): InspectionOf<'kube-controller-manager'> => ({
      identity,
      leader: !elects || elector.isLeader,
      waitsUntilUs: elector.waitsUntilUs,
      controllers: running.map((context) => context.log.inspect()),
      disabled: controllers
        .filter((one) => !one.offByDefault && !isEnabled(one, askedOf(self, options)))
        .map(({ name }) => name),
    });
    if (elects) {
      yield* elector.acquire();
      new EventRecorder(client, 'kube-controller-manager').event(
        leaseObject(),
        'Normal',
        'LeaderElection',
        `${identity} became leader`,
      );
      elector.explain('kube-controller-manager.took-over');
    }
    startControllers(self, options, client, running);
    if (!elects) return;
    yield* elector.keep();
    // A leader that lost its Lease must stop acting immediately, so the process exits and is restarted.
    self.why('kube-controller-manager.lost-lease', 'leases/kube-system/kube-controller-manager');
    (options.exit ?? crash)(self);
  };
}

function startControllers(
  self: Actor,
  options: ControllerManagerOptions,
  client: Client,
  running: ControllerContext[],
): void {
  const config = configOf(options.config);
  const informers = new SharedInformerFactory(client);
  const parts: ContextParts = { self, server: options.server, informers, config };
  const asked = askedOf(self, options);
  for (const controller of controllers) {
    if (!isEnabled(controller, asked)) continue;
    const context = new ControllerContext(parts, controller);
    running.push(context);
    controller.start(context);
  }
  informers.start();
  self.touch();
}

const isEnabled = ({ name, aliases, offByDefault }: ControllerDescriptor, asked: readonly string[]): boolean =>
  isControllerEnabled([name, ...aliases], asked, !offByDefault);

const askedOf = ({ machine }: Actor, options: ControllerManagerOptions): readonly string[] =>
  controllersFlag(machine) ?? options.controllers ?? ['*'];

const crash = (self: Actor): void => self.crash();

function leaseObject(): Typed<Lease> {
  return {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { namespace: 'kube-system', name: 'kube-controller-manager' },
  } as Typed<Lease>;
}
