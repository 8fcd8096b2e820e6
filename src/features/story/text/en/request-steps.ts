/** The steps of the story of a request, and each way that it can end. The format is that of `storySteps`. */
export const requestSteps = {
  lookup: {
    title: '{{client}} looks up the address of {{host}}: {{address}}.',
    text: [
      "{{tried}} wasn't found, so the resolver tried the next search domain. CoreDNS resolved {{resolved}}.",
      "The search domains in the pod's /etc/resolv.conf expand the name to {{resolved}}, which CoreDNS resolves.",
    ],
  },
  asks: {
    title: [
      "{{if balancer}}A user's request for {{service}} arrives at the cloud load balancer.",
      "A user's request for {{service}} arrives at {{node}}.",
    ],
    text: "A Service isn't a server. It's an address with forwarding rules on every node.",
  },
  sent: {
    title: [
      '{{if balancer}}Your request for {{asked}} arrives at the cloud load balancer.',
      'Your request for {{asked}} arrives at {{node}}.',
    ],
    text: 'Any node can handle it, because every node has the rules for every Service.',
  },
  balanced: {
    title: 'The load balancer forwards it to {{node}}.',
    text: "The load balancer only picks a node. That node's rules pick the pod.",
  },
  leaves: {
    title: [
      '{{if clientPod}}{{client}} sends a DNS query for {{question}}.',
      '{{if clientPod}}The request leaves {{client}} through eth0.',
      '{{client}} sends the request.',
    ],
    text: [
      "{{if clientPod}}eth0 is the pod's network interface, connected to {{node}}. The packet goes from {{source}} to {{asked}}.",
      'The packet goes from {{source}} to {{asked}}.',
    ],
  },
  arrives: { title: 'The request arrives at {{node}}.', text: 'Its destination is {{asked}}.' },
  rule: {
    title: [
      "{{if isMachine}}The node's rules forward it to {{chosen}}.",
      "The node's rules choose a Ready pod: {{chosen}}.",
    ],
    text: ['The matching kube-proxy rule: {{rule}}', 'kube-proxy wrote the rule, and has since replaced it.'],
  },
  tracked: {
    title: '{{node}} tracks the connection so that the response can return.',
    text: [
      '{{if masquerade}}{{source}} connected to {{asked}}, but {{chosen}} responds. The pod sees {{node}} as its client.',
      '{{source}} connected to {{asked}}, but {{chosen}} responds. Neither side sees the address translation.',
    ],
  },
  here: {
    title: ['The pod {{pod}} is on the same node.', 'A process on {{node}} is listening on port {{port}}.'],
    text: [
      "{{if pod}}The request and the response pass through the pod's network interface, eth0.",
      "It uses the host network, so it shares the node's address.",
    ],
  },
  there: {
    title: ['On {{other}}, it enters {{pod}} through eth0.', 'A process on {{other}} is listening on port {{port}}.'],
    text: [
      '{{if pod}}Each pod has its own network namespace, with its own IP address, eth0 interface and ports.',
      "It uses the host network, so it shares the node's address.",
    ],
  },
  up: {
    title: 'The packet is redirected to the kube-proxy process.',
    text: [
      'This rule redirects it: {{rule}}',
      'In the original userspace mode, every packet is copied out of the kernel and back.',
    ],
  },
  again: {
    title: 'kube-proxy opens a second connection, to a pod.',
    text: "In userspace mode, it tries the next pod if one doesn't respond. But if kube-proxy stops, so does the traffic.",
  },
  onward: {
    title: ['{{if isMachine}}{{node}} forwards it to {{other}}.', '{{node}} forwards it to a pod on {{other}}.'],
    text: [
      '{{if isProxied}}kube-proxy picked the next Ready pod in turn.',
      '{{if chosen}}The rules picked one of the Ready pods. kube-proxy writes the rules, but the kernel forwards the packets.',
      'No Service rule matches this address, so the packet is routed directly.',
    ],
  },
  answers: {
    title: ['{{if isMachine}}{{other}} responds.', 'The pod on {{other}} responds.'],
    text: 'The response returns along the same path.',
  },
  back: {
    title: 'The user gets the response after {{totalUs}}.',
    text: "The API server, the scheduler and etcd weren't involved. Traffic keeps flowing even if they're down.",
  },
  returns: {
    title: ['{{client}} gets the response after {{totalUs}}.', 'You get the response after {{totalUs}}.'],
    text: [
      'The status is {{status}}. To {{client}}, the response appears to come from {{asked}}.',
      'The status is {{status}}. The response appears to come from {{asked}}.',
      'To the sender, the response appears to come from {{asked}}.',
    ],
  },
  found: {
    title: '{{host}} resolves to {{address}}, after {{totalUs}}.',
    text: [
      "{{tried}} wasn't found. The resolver tries each search domain in turn.",
      'CoreDNS knows the address because it watches all Services through the API server.',
    ],
  },
  unknown: {
    title: "The DNS server can't resolve {{host}}.",
    text: 'It returned NXDOMAIN for {{tried}}. Check that the Service exists in this namespace.',
  },
  rejected: {
    title: [
      '{{if isDropped}}{{node}} drops it: {{service}} has no Ready pod on this node.',
      '{{node}} rejects it: {{service}} has no Ready pod.',
      '{{node}} rejects it.',
    ],
    text: [
      'The matching kube-proxy rule: {{rule}}',
      "Either no pod matches the Service's selector, or none of the matching pods is Ready.",
    ],
  },
  stopped: {
    title: [
      "{{if ingress}}The packet is blocked: {{policies}} doesn't allow this ingress.",
      "{{if egress}}The packet is blocked: {{policies}} doesn't allow this egress.",
      'The packet is blocked.',
    ],
    text: 'Once a NetworkPolicy selects {{kept}}, only the traffic it lists is allowed. The packet was silently dropped, and the sender waited {{totalUs}}.',
  },
  refused: {
    title: ['Nothing in {{pod}} is listening on port {{port}}.', 'Nothing on this node is listening on port {{port}}.'],
    text: [
      'The connection is refused. Check that the targetPort of {{service}} matches the port that the container listens on.',
      'The connection is refused.',
    ],
  },
  unrouted: {
    title: "The network has no route between the two nodes' pods.",
    text: "cloud-controller-manager creates a route to each node's pods. The route for the source or the destination is missing.",
  },
  'no-route': {
    title: ['The address {{chosen}} is unreachable.', 'No host has the address {{asked}}.'],
    text: [
      '{{if chosen}}The pod or its node is down, but stays in the rules until Kubernetes notices. {{node}} stops trying after {{totalUs}}.',
      'After {{totalUs}}, the node reports “no route to host”.',
    ],
  },
  timeout: {
    title: 'The request times out after {{totalUs}}.',
    text: [
      '{{if isNameless}}This cluster has no DNS server, so no rule matches {{asked}}. To install CoreDNS, run “kubectl apply -f examples/dns.yaml”.',
      '{{if isPortless}}The address belongs to {{service}}, but the port is wrong, so no rule matches {{asked}}.',
      "The rules chose {{chosen}}, but it didn't respond. Its node may be down or unreachable.",
      "{{asked}} didn't respond.",
    ],
  },
};
