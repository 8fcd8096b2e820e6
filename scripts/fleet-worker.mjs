// The text of a worker that takes the simulation's place and tells a page of a fleet: for measuring how the page draws, whatever
// the simulation costs. It speaks the protocol of src/protocol/host/frames.ts, and changes some pods in every frame.

/** `nodes` in three zones with `podsPerNode` each; `changes`: pods that change in each frame. */
export const fleetWorker = ({ nodes = 5_000, podsPerNode = 30, changes = 40 }) =>
  `(${play})(${nodes}, ${podsPerNode}, ${changes})`;

function play(nodeCount, podsPerNode, changesPerFrame) {
  const zones = ['zone-a', 'zone-b', 'zone-c'];
  const nodes = Array.from({ length: nodeCount }, (_, i) => ({
    name: `node-${i + 1}`,
    zone: zones[i % 3],
    cpu: '8',
    memory: '32Gi',
  }));
  const families = Array.from({ length: 40 }, (_, i) => ({
    root: `default/Deployment/app-${i}`,
    next: `app-${i}-5d4f8`,
    cpuMillicores: 100 + 20 * (i % 8),
    memoryBytes: (128 + 64 * (i % 5)) * 1_048_576,
  }));
  let state = 7;
  const random = (below) => ((state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0) >>> 8) % below;
  const topology = {
    name: 'synthetic',
    region: 'region-1',
    controlPlane: { name: 'control-plane', zone: 'zone-a', node: true },
    nodes,
    hollow: true,
  };
  const machine = (name, role, zone) => ({
    atUs: 0,
    table: 'machines',
    key: name,
    after: { name, role, zone, powered: true },
    span: 0,
  });
  const actor = (machineName, component) => ({
    atUs: 0,
    table: 'actors',
    key: `${machineName}/${component}`,
    after: {
      id: `${machineName}/${component}`,
      component,
      machine: machineName,
      state: 'running',
      starts: 1,
      inspection: null,
    },
    span: 0,
  });
  const slots = [];
  const names = [];
  for (let node = 1; node <= nodeCount; node++) {
    const pods = Math.max(0, Math.round(podsPerNode * (0.55 + random(80) / 100)));
    for (let place = 0; place < pods; place++) {
      const family = (node * 7 + place * 3 + random(4)) % families.length;
      slots.push({ seat: node * 65_536 + place, family, code: random(500) === 0 ? 5 : random(150) === 0 ? 3 : 4 });
      names.push(`default/app-${family}-5d4f8-${slots.length.toString(36).padStart(5, 'x')}`);
    }
  }
  const block = (whole, atUs, list) => ({
    whole,
    newNodes: whole ? nodes.map(({ name, zone }) => ({ name, zone })) : [],
    newFamilies: whole ? families : [],
    births: whole ? names.join('\n') : '',
    pods: {
      atUs: Float64Array.from(list, () => atUs),
      slot: Uint32Array.from(list),
      seat: Uint32Array.from(list, (slot) => slots[slot].seat),
      kind: Uint32Array.from(list, (slot) => slots[slot].family * 16 + slots[slot].code),
    },
    nodes: whole
      ? {
          atUs: new Float64Array(nodeCount).fill(atUs),
          node: Uint32Array.from(nodes, (_, i) => i + 1),
          state: Uint8Array.from(nodes, (_, i) => (i % 701 === 350 ? 2 : i % 977 === 400 ? 11 : i % 613 === 9 ? 5 : 1)),
          cpu: new Uint32Array(nodeCount).fill(8_000),
          memory: new Uint32Array(nodeCount).fill(32_768),
        }
      : { atUs: [], node: [], state: [], cpu: [], memory: [] },
  });
  let seq = 0;
  let nowUs = 30_000_000;
  const frame = (changes, fleet) =>
    postMessage({
      type: 'frame',
      seq: ++seq,
      branch: 1,
      nowUs,
      revision: seq,
      clock: { paused: false, mode: 'fixed', speed: 1 },
      changes,
      fleet,
      messages: [],
      fates: [],
      rates: [],
      marks: [],
      bookmarks: [],
      output: [],
      upcoming: [],
    });
  onmessage = ({ data }) => {
    if (data.type === 'start') {
      postMessage({ type: 'reset', branch: 1, keepsPast: false, atUs: nowUs, topology, seed: '1', log: [] });
      const control = [
        'etcd',
        'kube-apiserver',
        'kube-scheduler',
        'kube-controller-manager',
        'kubelet',
        'kube-proxy',
        'containerd',
      ].map((name) => actor('control-plane', name));
      frame(
        [
          machine('control-plane', 'control-plane', 'zone-a'),
          ...nodes.map(({ name, zone }) => machine(name, 'worker', zone)),
          ...control,
        ],
        [
          block(
            true,
            nowUs,
            slots.map((_, slot) => slot),
          ),
        ],
      );
    }
    if (data.type === 'ask')
      postMessage({ type: 'answer', id: data.id, answer: { about: 'hash', traceHash: '0', stateHash: '0', nowUs } });
    if (data.type !== 'ack') return;
    nowUs += 16_000;
    const changed = Array.from({ length: changesPerFrame }, () => random(slots.length));
    for (const slot of changed) slots[slot].code = slots[slot].code === 4 ? 3 : 4;
    frame([], [block(false, nowUs, changed)]);
  };
}
