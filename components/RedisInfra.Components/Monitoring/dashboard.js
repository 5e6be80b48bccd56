// Draws the panels of the Grafana dashboard, for those who have none, from the Prometheus that serves this page.
const { panels } = dashboard; // what Grafana imports
const ranges = { '15 min': 900, '1 h': 3600, '6 h': 21600, '1 day': 86400, '1 week': 604800 };
const chosen = Object.fromEntries(new URLSearchParams(location.hash.slice(1)));
if (!ranges[chosen.range]) chosen.range = '1 h';
const [width, height, left, bottom] = [620, 170, 52, 20];
const most = 12; // that a legend names

const get = async (path, query) => (await (await fetch(`/api/v1/${path}?${new URLSearchParams(query)}`)).json()).data;
const element = (name, text, attributes = {}) => {
  const made = Object.assign(document.createElement(name), { textContent: text });
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  return made;
};

const scaled = (value, base, units) => {
  let power = 0;
  while (Math.abs(value) >= base && power < units.length - 1) { value /= base; power++; }
  return `${+value.toPrecision(3)}${units[power]}`;
};
const units = {
  percent: v => `${+v.toPrecision(3)} %`,
  bytes: v => scaled(v, 1024, [' B', ' KiB', ' MiB', ' GiB', ' TiB']),
  Bps: v => scaled(v, 1000, [' B/s', ' kB/s', ' MB/s', ' GB/s']),
  s: v => v === 0 ? '0 s' : v < 0.001 ? `${+(v * 1e6).toPrecision(3)} µs` : v < 1 ? `${+(v * 1e3).toPrecision(3)} ms` : `${+v.toPrecision(3)} s`,
};
const shown = (panel, value) => (units[panel.fieldConfig.defaults.unit] ?? (v => scaled(v, 1000, ['', ' k', ' M', ' G'])))(value);

const expression = (target, step = 0) => target.expr.replaceAll('$stack', chosen.stack).replaceAll('$deployment', chosen.deployment)
  .replaceAll('$node', '.*').replaceAll('$__rate_interval', `${Math.max(60, Math.round(step))}s`);
const legend = (target, metric) => target.legendFormat.replace(/{{(\w+)}}/g, (_, label) => metric[label] ?? '');

// The least of 1, 2, 2.5, 5, 10 … that three steps reach the top with; powers of two for bytes.
const stepFor = (highest, panel) => {
  if (panel.fieldConfig.defaults.unit === 'bytes') return 2 ** Math.ceil(Math.log2(highest / 3 || 1));
  const power = 10 ** Math.floor(Math.log10(highest / 3 || 1));
  return [1, 2, 2.5, 5, 10].map(f => f * power).find(step => step * 3 >= highest * 0.999);
};

function graph(panel, series, from, to) {
  const highest = Math.max(...series.flatMap(s => s.values.map(v => v[1])), 0);
  const step = stepFor(highest, panel), top = Math.max(Math.ceil(highest / step - 0.001), 1) * step;
  const x = time => left + (time - from) / (to - from) * (width - left - 4);
  const y = value => height - bottom - value / top * (height - bottom - 10);
  const state = panel.fieldConfig.defaults.unit === 'none', row = (height - bottom - 10) / series.length;
  const lines = [];
  for (let value = 0; value <= top * 1.001 && !state; value += step) {
    lines.push(`<line class="grid" x1="${left}" x2="${width}" y1="${y(value)}" y2="${y(value)}"/><text x="${left - 6}" y="${y(value) + 4}" text-anchor="end">${shown(panel, value)}</text>`);
  }
  for (let i = 0; i <= 4; i++) {
    const time = from + (to - from) * i / 4, date = new Date(time * 1000);
    const text = to - from > 86400 ? date.toLocaleDateString('en-GB', { day: 'numeric', month: 'short' }) : date.toLocaleTimeString('en-GB', { hour: '2-digit', minute: '2-digit' });
    lines.push(`<text x="${x(time)}" y="${height - 4}" text-anchor="${['start', 'middle', 'middle', 'middle', 'end'][i]}">${text}</text>`);
  }
  for (const one of series) {
    const pause = (to - from) / 40;
    const at = value => state ? 10 + row * (series.indexOf(one) + 0.5) : y(value);
    const path = one.values.map(([time, value], i, all) => `${i && time - all[i - 1][0] < pause ? 'L' : 'M'}${x(time).toFixed(1)} ${at(value).toFixed(1)}`).join('');
    lines.push(`<path d="${path}" stroke="var(--c${one.colour})"${state ? ` style="stroke-width: ${Math.min(row / 2, 18)}; stroke-linecap: butt"` : one.dashed ? ' stroke-dasharray="2 4"' : ''}/>`);
  }
  const figure = element('figure', '');
  figure.innerHTML = `<figcaption></figcaption><svg viewBox="0 0 ${width} ${height}">${lines.join('')}<line class="cursor" y1="10" y2="${height - bottom}"/></svg>`;
  figure.firstChild.textContent = panel.title;
  const list = figure.appendChild(element('ul', ''));
  const named = series.slice(0, most);
  const values = named.map(one => {
    const item = list.appendChild(element('li', `${one.name} `, { style: `--color: var(--c${one.colour})`, class: one.dashed ? 'dashed' : '' }));
    return item.appendChild(element('b', ''));
  });
  if (series.length > named.length) list.append(element('li', `and ${series.length - named.length} more`, { class: 'more' }));
  const tell = time => named.forEach((one, i) => {
    const near = one.values.findLast(v => v[0] <= time);
    values[i].textContent = near && !state ? shown(panel, near[1]) : '';
  });
  const svg = figure.querySelector('svg'), cursor = svg.querySelector('.cursor');
  const point = time => { cursor.setAttribute('x1', time ? x(time) : -9); cursor.setAttribute('x2', time ? x(time) : -9); tell(time ?? to); };
  svg.onmousemove = event => {
    const box = svg.getBoundingClientRect(), at = (event.clientX - box.left) / box.width * width;
    point(at < left ? undefined : from + (at - left) / (width - left - 4) * (to - from));
  };
  svg.onmouseleave = () => point();
  point();
  return figure;
}

async function drawn(panel, nodes) {
  const to = Date.now() / 1000, from = to - ranges[chosen.range], step = Math.max(5, (to - from) / 240);
  const answers = await Promise.all(panel.targets.map(t => get('query_range', { query: expression(t, step), start: from, end: to, step })));
  const series = answers.flatMap(({ result }, query) => result.map(({ metric, values }, i) => {
    const byNode = panel.targets[query].legendFormat.includes('node');
    return {
      name: legend(panel.targets[query], metric), dashed: query > 0, colour: (byNode ? nodes.indexOf(metric.node) : i + (query > 0 ? 7 : 0)) % 8,
      values: values.map(([time, value]) => [time, +value]).filter(v => Number.isFinite(v[1])),
    };
  })).filter(one => one.values.length);
  if (!series.length) return null;
  if (series.length > most) series.sort((a, b) => b.values.at(-1)[1] - a.values.at(-1)[1]);
  // Beside others, one that was nothing all the time says nothing.
  const some = series.filter(one => one.values.some(v => v[1] !== 0));
  return graph(panel, some.length ? some : [{ ...series[0], name: 'all', dashed: false }], from, to);
}

async function number(panel) {
  const [answer] = (await get('query', { query: expression(panel.targets[0]) })).result;
  if (!answer) return null;
  const made = element('div', panel.title);
  made.prepend(element('b', shown(panel, +answer.value[1])));
  return made;
}

async function warn() {
  const order = ['critical', 'warning', 'info'];
  const firing = (await get('alerts', {})).alerts.filter(a => a.state === 'firing' && a.labels.stack === chosen.stack && a.labels.deployment === chosen.deployment)
    .sort((a, b) => order.indexOf(a.labels.severity) - order.indexOf(b.labels.severity));
  const place = document.getElementById('alerts');
  place.className = firing[0]?.labels.severity ?? '';
  place.replaceChildren(...firing.map(a => {
    const line = element('p', a.annotations.summary.replace(/^.*?: /, ''), { class: a.labels.severity });
    line.prepend(element('b', a.labels.alertname));
    return line;
  }));
  if (!firing.length) place.textContent = 'No alerts are firing';
}

function choice(id, key, values) {
  document.getElementById(id).replaceChildren(...values.map(value => {
    const button = element('button', value, value === chosen[key] ? { 'aria-current': 'true' } : {});
    button.onclick = () => { chosen[key] = value; location.hash = new URLSearchParams(chosen); draw(); };
    return button;
  }));
}

async function draw() {
  const known = (await get('query', { query: 'last_over_time(redis_up[1h])' })).result.map(r => r.metric);
  const stacks = [...new Set(known.map(m => m.stack))].sort();
  if (!stacks.includes(chosen.stack)) chosen.stack = stacks[0];
  const ours = known.filter(m => m.stack === chosen.stack), deployments = [...new Set(ours.map(m => m.deployment))].sort();
  if (!deployments.includes(chosen.deployment)) chosen.deployment = deployments[0];
  document.getElementById('stack').textContent = known.length ? `Redis · ${chosen.stack}` : 'Redis · no metrics yet';
  choice('deployments', 'deployment', deployments);
  choice('ranges', 'range', Object.keys(ranges));
  const nodes = ours.filter(m => m.deployment === chosen.deployment).map(m => m.node).sort();
  const of = type => panels.filter(p => p.type === type);
  const [numbers, graphs] = await Promise.all([Promise.all(of('stat').map(number)), Promise.all(of('timeseries').map(p => drawn(p, nodes))), warn()]);
  document.getElementById('numbers').replaceChildren(...numbers.filter(n => n));
  document.getElementById('graphs').replaceChildren(...graphs.filter(g => g));
}

draw();
setInterval(() => document.querySelector('figure:hover') || draw(), 15000);
