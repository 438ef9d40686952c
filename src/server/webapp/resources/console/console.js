/* What all pages do: the menu, the search key, dropdowns, copy buttons, charts, updates. */
(() => {
  const menu = document.querySelector('button.menu');
  menu.addEventListener('click', () =>
    menu.setAttribute('aria-expanded', document.getElementById('menu').classList.toggle('shown')));

  document.querySelector('#menu details a:not([aria-current="false"])')?.closest('details').toggleAttribute('open');

  document.addEventListener('keydown', key => {
    if (key.key === '/' && !key.ctrlKey && !key.metaKey && !key.target.matches('input, select')) {
      key.preventDefault();
      document.getElementById('q').focus();
      document.getElementById('q').select();
    }
  });

  /* A dropdown closes on Escape, and when a click or the focus goes elsewhere. */
  const openDropdowns = () => document.querySelectorAll('.dropdown[open]');
  for (const type of ['click', 'focusin']) {
    document.addEventListener(type, event => openDropdowns().forEach(dropdown => dropdown.open = dropdown.contains(event.target)));
  }
  document.addEventListener('keydown', key => key.key === 'Escape' && openDropdowns().forEach(dropdown => {
    dropdown.open = false;
    dropdown.querySelector('summary').focus();
  }));

  for (const link of document.querySelectorAll('.quick a')) {
    if (link.href === location.href) {
      link.setAttribute('aria-current', 'true');
    }
  }

  /* without https there is no clipboard to write to */
  const copy = async text => {
    getSelection().selectAllChildren(text);
    try {
      await navigator.clipboard.writeText(text.textContent);
      return true;
    } catch (refused) {
      return document.execCommand('copy');
    }
  };

  for (const text of document.querySelectorAll('[data-copy]')) {
    if (!['', '–'].includes(text.textContent)) {
      const button = Object.assign(document.createElement('button'), {type: 'button', className: 'copy'});
      const say = word => {
        button.dataset.says = button.title = word;
        button.setAttribute('aria-label', `${word} ${text.tagName === 'PRE' ? 'the text' : text.textContent}`);
      };
      button.addEventListener('click', async () => {
        say(await copy(text) ? 'Copied' : 'Selected');
        setTimeout(say, 2000, 'Copy');
      });
      say('Copy');
      text.after(button);
    }
  }

  /* an update would take the focus away, and fold the numbers that somebody reads */
  window.justonceMayRefresh = () => !document.querySelector('.live :focus-visible, .live details[open]');

  /* leaving the page aborts its update, and a reload would then cancel the click */
  window.justonceRefreshFailed = status => status === 'abort' || location.reload();

  const colour = name => getComputedStyle(document.documentElement).getPropertyValue('--' + name);

  /* lines differ in their dashes too, for who cannot tell colours */
  const LINES = [['accent', [], 2.5], ['open', [6, 3], 1.5], ['muted', [2, 3], 1.5]];

  const BARS = ['accent', 'edge', 'bad'];
  const shortDay = day => new Date(day).toLocaleDateString('en-GB', {day: 'numeric', month: 'short', timeZone: 'UTC'});

  /* The axis ends at the lowest bar, since one small refund would otherwise take a whole step of it. */
  const lowest = ({labels, datasets}) => Math.min(...labels.map((label, day) => datasets.reduce((sum, {data}) => sum + Math.min(0, data[day]), 0)));

  window.justonceChart = function () {
    const chart = this.cfg.config;
    const hasBars = this.jq.closest('.bars').length > 0;
    const text = () => colour('muted');
    chart.data.datasets.forEach((course, place) => {
      const [name, borderDash, borderWidth] = LINES[place];
      const own = () => colour(hasBars ? BARS[place] : name);
      Object.assign(course, hasBars ? {backgroundColor: own, borderRadius: 3, maxBarThickness: 32}
        : {borderColor: own, pointBackgroundColor: own, backgroundColor: 'transparent', borderDash, borderWidth, pointRadius: place ? 0 : 2});
    });
    if (hasBars) {
      chart.type = 'bar';
      chart.data.labels = chart.data.labels.map(shortDay);
    }
    Chart.defaults.font.family = getComputedStyle(document.body).fontFamily;
    chart.options = {
      animation: false,
      maintainAspectRatio: false,
      interaction: {mode: 'index', intersect: false},
      plugins: {legend: {display: chart.data.datasets.length > 1, position: 'bottom', labels: {color: text(), ...hasBars ? {boxWidth: 12} : {boxHeight: 0}}}},
      scales: {
        x: {stacked: hasBars, title: {display: !hasBars, text: chart.axis, color: text}, ticks: {color: text, maxRotation: 0, maxTicksLimit: 8, autoSkipPadding: 16}, grid: {display: false}},
        y: {stacked: hasBars, min: hasBars ? lowest(chart.data) : undefined, beginAtZero: true, suggestedMax: 1, border: {display: false}, ticks: {color: text, includeBounds: false, precision: 0, maxTicksLimit: 5}, grid: {color: () => colour('line')}}
      }
    };
  };

  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () =>
    Object.values(window.Chart?.instances ?? {}).forEach(chart => {
      chart.options.plugins.legend.labels.color = colour('muted');
      chart.update();
    }));
})();
