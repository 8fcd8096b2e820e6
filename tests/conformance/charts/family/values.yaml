global: {zone: a}
tags: {extras: false}
db: {size: {disk: 2}, user: null}
cache: {enabled: true}
keep: {a: 1, b: 2}
