/* What all pages do: the menu, the search key, folded parts, copy buttons, charts, updates. */
(() => {
  const wide = matchMedia('(min-width: 56.01rem)');

  const menu = document.querySelector('button.menu');
  menu.addEventListener('click', () =>
    menu.setAttribute('aria-expanded', document.getElementById('menu').classList.toggle('shown')));

  document.addEventListener('keydown', key => {
    if (key.key === '/' && !key.ctrlKey && !key.metaKey && !key.target.matches('input, select')) {
      key.preventDefault();
      document.getElementById('q').focus();
      document.getElementById('q').select();
    }
  });

  /* a telephone shows the list first, and the filter on a tap */
  const foldFilters = () => document.querySelectorAll('details.filter').forEach(filter => filter.open = wide.matches);
  wide.addEventListener('change', foldFilters);
  foldFilters();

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
        button.dataset.says = word;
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

  window.justonceChart = function () {
    const chart = this.cfg.config;
    const text = () => colour('muted');
    chart.data.datasets.forEach((course, place) => {
      const [name, borderDash, borderWidth] = LINES[place];
      const own = () => colour(name);
      Object.assign(course, {borderColor: own, pointBackgroundColor: own, backgroundColor: 'transparent', borderDash, borderWidth, pointRadius: place ? 0 : 2});
    });
    chart.options = {
      animation: false,
      maintainAspectRatio: false,
      interaction: {mode: 'index', intersect: false},
      plugins: {legend: {display: chart.data.datasets.length > 1, position: 'bottom', labels: {color: text(), boxHeight: 0}}},
      scales: {
        x: {title: {display: true, text: chart.axis, color: text}, ticks: {color: text, maxRotation: 0, maxTicksLimit: 8, autoSkipPadding: 16}, grid: {display: false}},
        y: {beginAtZero: true, suggestedMax: 1, ticks: {color: text, precision: 0, maxTicksLimit: 5}, grid: {color: () => colour('line')}}
      }
    };
  };

  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () =>
    Object.values(window.Chart?.instances ?? {}).forEach(chart => {
      chart.options.plugins.legend.labels.color = colour('muted');
      chart.update();
    }));
})();
