// What the places that release 664ef999 saved don't say. Later places hold it themselves, so this table never changes.
import { entryOf } from '../../logic/graded/attempt.ts';
import { numberedSteps } from './released-steps.ts';

/** `questions` has each `questionHash`. `steps` is left out if the order is that of `numberedSteps`. */
type Row = readonly [revision: string, questions: string, steps?: string];

const lessons: Readonly<Record<string, Row>> = {
  'first-visit': ['1eyhfsx', ''],
  'the-house': ['163q4hr', '188flp6 yrjtz8'],
  'say-it-once': ['7872k3', '14d0hoe vnva1x', 'drift predict apply reconciled again question no-file change summary'],
  'first-manifest': ['1xj49iz', 'q6r0uy cwhr2v'],
  'nine-steps': ['1f8gonx', '1k29csx 1wc7869'],
  'api-server': [
    '18nteyk',
    '1s1kvvo 1yi4v99',
    'authentication authorization validation predict admission refused question accepted goal summary',
  ],
  watch: ['1nf9uap', '1o5v0h7 1njbqr1', 'poll predict open scale events question caught-up goal summary'],
  'etcd-remembers': ['psry2j', '986ry2 1qp8unz'],
  'container-runtime': [
    '1arwu2t',
    '11nbvft 1bovt79',
    'runtimes build predict run push pull start question everywhere goal summary',
  ],
  'be-the-control-plane': ['184znrz', '1k9wbqy b33178'],
  'push-once': [
    '1vq51a3',
    's1c482 dipan8',
    'predict question power-off failing noticed replaced orchestrators goal summary',
  ],
  'pod-dies': [
    'tmd6sf',
    '1py8c62 54tmgj fg5s1k 1k4c7ts',
    'predict-delete delete replaced predict-crash crash restarted bare-pod try adopted guest quarantine summary',
  ],
  deployment: ['ue9x6f', '5lnqj0 ew15cz us1l4l'],
  'multi-container': ['1js7ji6', '1omrm0t fnqpth'],
  probes: [
    '1a426zo',
    '580ngt f626kx',
    'predict-hang hang liveness hang-again restarted dependency crash-loop startup summary',
  ],
  jobs: [
    'djh78w',
    'omuui6 107hvai ubamuj 1cq66uw',
    'predict-done parallel complete predict-retries failed overlap cron forbid six-items summary',
  ],
  'scale-out': [
    '78c498',
    '1w48a8p nkiujv 1rka80m',
    'predict-up load percent unknown target predict-down scaled-down spike summary',
  ],
  'who-goes-where': ['6c7g2p', '15orohf x0pufk', 'filter predict-node create score question stays steer summary'],
  pending: ['s97wcc', 'hdynfo sbkqi8'],
  'requests-limits': [
    '17ec8mi',
    '13y1h1s pksjvf 1dqvc85',
    'predict-room shrink predict-limits killed throttled qos above-request evicted oom summary',
  ],
  'gpu-nodes': [
    'qksox8',
    'onv670 xe1aye 9ve6zy',
    'predict-taint taint scale predict-toleration deploy selector-only both selector summary',
  ],
  affinity: [
    '3icucn',
    '1kh7tet 9jqna3',
    'predict-fourth scale prefer preferred together ignored kept spread survive zones summary',
  ],
  'names-stay': ['o1hgah', 'xux0r0 4u078v', 'call lookup scale predict followed which no-endpoints expose summary'],
  'kube-proxy': ['1p156ll', 'vwgcmr 1godkb6', 'rules packet predict predict-stale delete start modes repair summary'],
  doors: ['9kv4uy', '1tnfa7b 18i7h1'],
  'network-policies': [
    'cyt2hi',
    'ji2o2j 1pse2bq',
    'open ingress blocked predict try no-dns allow-dns additive database summary',
  ],
  settings: ['bn3ywl', '1y3lghz 17083qh', 'predict change scale restart encrypted decode secret summary'],
  volumes: [
    'l0effk',
    '1cowgis 1ptkzku',
    'claim write predict drain survived keep-drafts predict-delete reclaimed summary',
  ],
  statefulsets: ['3ss2mf', 'mbmvcy b9ndnm', 'scale delete same predict stuck attached taint recovered summary'],
  namespaces: ['6at6o5', '1cpk1to 1ykcqs0', 'predict scale refused role test network connected grant summary'],
  helm: ['17tf3fd', '4o91ap nb6p2k'],
  'node-dies': ['hb50uq', '1kk9rkm 1dqjfyj', 'when power-off silent not-ready evicted shorten errors faster summary'],
  'line-cut': ['ap4dco', '9y2xf 25w7xj', 'how-many cut not-ready four reach force heal summary'],
  draining: ['2jgjxl', '1rxyrus 1epkbd8', 'budget effect cordon cordoned drain protects bypassed uncordon summary'],
  'brain-stops': ['4i6b3m', '1eleem4 11j2k1h'],
  'high-availability': [
    'sp6qz9',
    '1xgenrg ydn7b2',
    'stop-leader took-over snapshot why-backup restore second-member quorum deploy summary',
  ],
  kubeadm: ['1pof9zh', '1211dro 1us5rt4', 'machines init remove bring-back delete mirror network join last summary'],
  upgrade: ['owjgex', '1nnpytw 2o24s2'],
  'cloud-controller': [
    'wdrgr6',
    '1h4zy76 1h4q33s',
    'request call balancer deleted delete removed refused blog question summary',
  ],
  operator: ['1oczxfa', 'citt1g 10729ui'],
  'whole-cluster': ['1crpkoi', '1c5e3to 14n6wfh'],
  'lost-label': ['zkczwr', '1xzos73'],
  'wrong-image': ['1nghuun', 'm1ab37'],
  'refused-connections': ['11hv9sd', '2vwn0c'],
  'missing-settings': ['x979kr', '610bxc'],
  'never-ready': ['1grol57', '1sx8stm'],
  'waiting-pods': ['169plt0', '1dsrwy4'],
  'restarting-blog': ['t2cy8i', '13f93ub'],
  'restart-loop': ['1iwrsni', 'of9q1s'],
  quota: ['7u9h0e', '1n15xwr'],
  'no-disk': ['1u9j9g0', '157sq2'],
  'idle-node': ['wiir4o', '16fza5w'],
  'site-unavailable': ['15l8nip', '1mh3fql'],
  'missing-table': ['1muls9i', 'assm38'],
  'stuck-drain': ['mmnwxt', 'la7131'],
  'no-new-reports': ['1a51e4j', '1jdfnph'],
  'silent-monitor': ['136t7zv', 'r3mdkk'],
  'silent-names': ['1ydf0c4', '18obudj'],
  'checkout-down': ['ng3ibt', 'turck9'],
  'empty-cart': ['os0ee2', '494mky'],
  'stalled-release': ['i5vn9b', '18snf76'],
  'silent-node': ['vld1zd', '13mxgrl'],
  'failing-kubelet': ['7hpejy', 'uridz4'],
  'no-events': ['3gf0np', '76yh6a'],
  'kubectl-refused': ['v6zet9', '1tmk6hn'],
  'unknown-hosts': ['1krxz7t', '16dw71d'],
  'deleted-namespace': ['1rwqxuw', '4x5pk6'],
  'outage-probes': ['1fpbull', 'z9wtso 17ssaaz'],
  'outage-priority': ['dl27tk', '1p7rvnu 13mh4oo'],
  'outage-cronjob': ['871i0c', 'xqlri1 1c6sxcw'],
  'outage-neighbor': ['1ifk9tw', 'putnz4 1935ssh'],
  'outage-dns': ['1jqh8ph', '19fanaq 23m0wv'],
  'outage-webhook': ['1l62ebi', '18h57er fanmdn'],
  lecture: [
    '1i1mhl1',
    'pwpg8r 4or8d9 1p5j2z6 1thszcx ut5jqn',
    'cluster control-plane add-etcd add-controllers add-scheduler nodes add-runtime desired-state predict-created' +
      ' api-server etcd controllers scheduler kubelet running predict-delete control-loop predict-fit pending ' +
      'service kube-proxy predict-node heartbeats not-ready evicted timeline predict-outage serving no-recovery ' +
      'summary',
  ],
};

/** A built-in lesson as it was in 664ef999, with its step IDs in order. */
export function releasedLesson(key: string): { revision: string; questions: string[]; steps: string[] } | undefined {
  const row = entryOf(lessons, key);
  if (!row) return undefined;
  const [revision, questions, steps = numberedSteps[key]!] = row;
  return { revision, questions: questions.split(' '), steps: [...new Set(steps.split(' '))] };
}
