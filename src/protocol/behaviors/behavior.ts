import * as z from 'zod/mini';
import { parseCallAddress } from './call-address.ts';
import { decimal, form, list, meets, only, refused, type Taken, text, whole, written } from '../validation/schema.ts';
import { MAX_CALLS, MAX_STARTUP_SECONDS } from './stand-in.ts';
import { QUANTITY } from '../scenarios/workload-file.ts';

/** An address with a variable can only be checked in its container. */
const address = text(2_000).check(
  meets(
    (given) => /^\S*\$\([^()\s]+\)\S*$/.test(given) || parseCallAddress(given) !== undefined,
    'format',
    'http://cart, db:5432, $(CACHE_URL)',
  ),
);

const call = only({
  address,
  /** Like a connection pool: it reuses a connection for a second, and looks the name up again only after a failure. */
  keepAlive: z.optional(z.boolean()),
  /** With `false`, every request looks the name up. */
  dnsCache: z.optional(z.boolean()),
  /** Marks the call as a guess, and names its source, such as a variable. A guess only opens a connection. */
  guessedFrom: z.optional(text()),
});
export type BehaviorCall = Taken<typeof call>;

/** A plain union would say that an object with a misspelled field must be text. */
const addressOrCall = z.pipe(
  z.unknown().check(({ value, issues }) => {
    const found = typeof value === 'object' ? z.safeParse(call, value).error?.issues : undefined;
    for (const issue of found ?? []) issues.push({ ...issue, input: value } as z.core.$ZodRawIssue);
  }),
  z.union([address, call]),
);

/** `120` would be bytes and `120m` a fraction of one, so small amounts need a unit. */
const isMemory = (amount: string): boolean =>
  /[ikMGTPE]$/.test(amount) || Number(amount) === 0 || Number(amount) >= 1e6;
const bytes = written(
  form(QUANTITY, '120Mi, 1Gi', 32).check(
    meets((amount) => !amount.startsWith('-'), 'positive'),
    meets(isMemory, 'unit', '120Mi, 1Gi'),
  ),
);

export const behavior = only({
  /** Without a tag, it means every tag. */
  image: z.optional(form(/^\S+$/, 'acme/api, acme/api:2', 600)),
  /** `namespace/name`, or a name in `default`. Without `image`, it means the first container of its pods. */
  workload: z.optional(form(/^([a-z0-9-]+\/)?[a-z0-9][-a-z0-9.]*$/, 'default/api', 600)),
  port: z.optional(whole(1, 65_535)),
  /** With a whole CPU. */
  startupSeconds: z.optional(decimal(0, MAX_STARTUP_SECONDS)),
  cpuMsPerRequest: z.optional(decimal(0, 60_000)),
  memory: z.optional(bytes),
  memoryGrowthPerMinute: z.optional(bytes),
  calls: z.optional(list(addressOrCall, MAX_CALLS)),
  requiresEnv: z.optional(list(form(/^[^\s=]+$/, 'DB_PASSWORD'), 100)),
  errorRate: z.optional(decimal(0, 1)),
  response: z.optional(written(text(10_000))),
}).check(
  refused(({ image, workload }) =>
    image === undefined && workload === undefined ? { at: [], code: 'needs', limit: 'image, workload' } : undefined,
  ),
);

/** What an application costs, needs, calls and answers. docs/IMAGES.md describes the fields. */
export type Behavior = Taken<typeof behavior>;

export const behaviors = list(behavior, 1_000);
