big: 12345678
half: 0.5
none: null
list: [b, a, "", b]
map: {z: 1, a: {x: false, "y": two}, gone: null}
text: "{{ .Release.Name }}!"
