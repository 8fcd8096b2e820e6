import { createEdited } from '../../edit/create-edited.ts';
import { bool, changeFlags, fileFlags, selectorFlag, text, validateFlag } from '../../arguments/flags.ts';
import type { Command } from '../../command.ts';
import { fail, type Failure, failWithAll, usage } from '../../errors.ts';
import { readManifests } from '../../manifest/read.ts';
import { recordFlag } from '../../record.ts';
import { raw } from '../raw.ts';
import { createOne } from './create-one.ts';
import { configMap, secret } from './data.ts';
import { cronJob, deployment, job } from './workloads.ts';
import { namespace, podDisruptionBudget, priorityClass, quota, serviceAccount } from './small.ts';
import { clusterRole, clusterRoleBinding, ingress, role, roleBinding } from './rbac.ts';
import { service } from './service.ts';
import { token } from './token.ts';

/** Source: kubectl cmd/create/create.go. */
export const create: Command = {
  name: 'create',
  flags: [
    ...changeFlags,
    ...fileFlags,
    selectorFlag,
    validateFlag,
    text('field-manager'),
    bool('save-config'),
    text('raw'),
    bool('edit'),
    recordFlag,
  ],
  subcommands: [
    clusterRole,
    clusterRoleBinding,
    configMap,
    cronJob,
    deployment,
    ingress,
    job,
    namespace,
    podDisruptionBudget,
    priorityClass,
    quota,
    role,
    roleBinding,
    secret,
    service,
    serviceAccount,
    token,
  ],
  *run(session, { args, flags, path }) {
    if (flags.text('raw') !== '')
      return yield* raw(session, 'POST', flags.text('raw'), flags.list('filename')[0] ?? '-');
    if (args.length > 0) usage(`Unexpected args: [${args.join(' ')}]`, path);
    if (flags.list('filename').length === 0 && flags.text('kustomize') === '') fail('must specify one of -f and -k');
    if (flags.list('filename').length > 0 && flags.text('kustomize') !== '')
      fail('only one of -f or -k can be specified');
    if (flags.bool('edit')) return yield* createEdited(session, flags);
    const { objects, failures } = yield* readManifests(session, flags);
    const all: Failure[] = [...failures];
    for (const manifest of objects) all.push(...(yield* createOne(session, flags, manifest)));
    if (objects.length === 0 && failures.length === 0) fail('no objects passed to create');
    failWithAll(all);
  },
};
