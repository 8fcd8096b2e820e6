import { expect, test } from 'vitest';
import { affectedLessons, affectedTests, type Checkout } from './affected.ts';

const manager = 'src/simulation/components/kube-controller-manager';
const sources: Record<string, string> = {
  'lessons/1-basics/01-pod.md': '',
  'lessons/1-basics/01-pod.ko.md': '',
  'lessons/1-basics/02-node.md': '',
  'src/simulation/kinds/pod.ts': '',
  [`${manager}/job/controller.ts`]: '',
  [`${manager}/job/job.test.ts`]: '',
  [`${manager}/controllers.ts`]: "import { Job } from './job/controller.ts';",
  [`${manager}/roles.test.ts`]: "import { controllers } from './controllers.ts';",
  'src/simulation/cluster/run.ts':
    "import { pod } from '../kinds/pod.ts';\nimport '../components/kube-controller-manager/controllers.ts';",
  'src/simulation/cluster/run.test.ts': "import {\n  Run,\n  type Options,\n} from './run.ts';",
  'src/app/ui/Button.tsx': '',
  'src/app/ui/button.css': '',
  'src/app/stage/Pod.tsx': "const Button = lazy(() => import('../ui/Button.tsx'));",
  'src/app/stage/Pod.slow.test.tsx': "import { Pod } from './Pod.tsx';\nimport '../../simulation/cluster/run.ts';",
  'src/app/views/dns/layout.ts': '',
  'src/app/views/registry.ts': "lazy(() => import('./dns/layout.ts'));",
  'src/app/shell/Shell.tsx': "import '../views/registry.ts';",
  'src/app/shell/Shell.test.tsx': "import './Shell.tsx';",
  'tests/harness/app/worker.ts': "import '../../../src/app/views/dns/layout.ts';",
  'tests/views/dns.view.ts': "import '../../src/app/views/dns/layout.ts';",
  'tests/views/views.test.ts': "import.meta.glob<View>('./*.view.ts', { eager: true });",
  'src/app/guide/types.test.ts': "import type { Props } from '../ui/Button.tsx';",
  'src/features/lesson/page/catalog.ts': "import.meta.glob('../../../../lessons/**/*.md');",
  'src/features/lesson/tests/course.test.ts': "export * from '../page/catalog.ts';",
  'src/features/lesson/text/en.ts': '',
  'src/features/lesson/logic/check.job.ts': '',
  'src/hosts/worker/jobs.ts': "import.meta.glob('../../features/*/logic/*.job.ts');",
  'tests/page/rail.test.tsx': "import '../../src/hosts/worker/jobs.ts';\nimport '../harness/app/worker.ts';",
  'tests/architecture/docs.test.ts': '',
  'tests/browser/drag.test.ts': "import '../../src/app/ui/Button.tsx';",
  'tests/integration/slow.long.test.ts': "import '../../src/app/ui/Button.tsx';",
  'tests/transcripts/basics/basics.test.ts': '',
  'tests/transcripts/faults/oom.txt': '',
  'tests/transcripts/transcripts.test.ts': '',
};
const checkout: Checkout = { files: Object.keys(sources), read: (file) => sources[file]! };
const namesFor = (file: string): string =>
  affectedTests([file], checkout)
    .map((path) => /(\w+)(\.slow)?\.test/.exec(path)![1])
    .join(' ');

test.each([
  ['README.md', 'docs'],
  ['src/app/ui/Button.tsx', 'Pod docs'],
  ['src/app/views/dns/layout.ts', 'views docs'],
  ['tests/harness/app/worker.ts', 'rail docs'],
  ['src/app/stage/removed.ts', 'Pod docs'],
  ['src/simulation/kinds/pod.ts', 'run docs basics transcripts'],
  [`${manager}/job/controller.ts`, 'job roles docs basics'],
  [`${manager}/controllers.ts`, 'roles docs basics transcripts'],
  ['src/simulation/cluster/run.test.ts', 'run docs'],
  ['src/features/lesson/text/en.ts', 'course docs'],
  ['src/features/lesson/logic/check.job.ts', 'course docs'],
  ['src/hosts/worker/jobs.ts', 'rail docs'],
  ['lessons/1-basics/02-node.md', 'course docs'],
  ['tests/transcripts/faults/oom.txt', 'docs transcripts'],
  ['package-lock.json', 'job roles run Pod Shell views types course rail docs basics transcripts'],
])('a change to %s runs: %s', (file, names) => expect(namesFor(file)).toBe(names));

test('a changed lesson is played, and its translation is checked', () => {
  expect(affectedLessons(['lessons/1-basics/01-pod.md', 'lessons/1-basics/removed.md'], checkout)).toEqual([
    'lessons/1-basics/01-pod.md',
    'lessons/1-basics/01-pod.ko.md',
  ]);
});
