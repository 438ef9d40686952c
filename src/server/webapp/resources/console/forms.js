/* Forms that change something: their confirmation, and their entries when the session has ended. */
(() => {
  const ticked = () => document.querySelectorAll('.tick input:checked').length;

  const firstBox = document.querySelector('.tick input');
  const checkTicks = () => firstBox?.setCustomValidity(ticked() ? '' : 'Select at least one.');
  document.addEventListener('click', checkTicks);
  checkTicks();

  /* Enter would press the first button, which is no choice where none is the main one */
  document.addEventListener('keydown', key => {
    if (key.key === 'Enter' && key.target.matches('.action input') && key.target.form.querySelector('.candidates')
        && !key.target.form.querySelector('button.primary')) {
      key.preventDefault();
    }
  });

  /* A page has one main action: a form that is always shown, or else a button beside the title. A menu has the others. */
  const toolbar = document.querySelector('.toolbar');
  const more = document.querySelector('.more');
  const [mainForm, ...lesserForms] = document.querySelectorAll('.action.main');
  lesserForms.forEach(form => form.classList.replace('main', 'panel'));

  const place = (control, {button: kind}) => {
    if (kind === 'plain' || kind === 'primary' && !mainForm && !toolbar.querySelector('.primary')) {
      (control.querySelector('button') ?? control).classList.add('button', kind);
      more.before(control);
    } else {
      more.querySelector('.items').append(control);
      more.hidden = false;
    }
  };

  /* Such a button opens its form below the title. */
  const panels = new Map();
  const show = chosen => panels.forEach((button, form) =>
    button.setAttribute('aria-expanded', form.classList.toggle('shown', form === chosen)));

  for (const form of document.querySelectorAll('.action:is(.panel, .direct), a.action')) {
    if (!form.matches('.panel')) {
      place(form, form.dataset);
      continue;
    }
    const button = Object.assign(document.createElement('button'), {type: 'button', textContent: form.querySelector('h2').textContent});
    const cancel = Object.assign(document.createElement('button'), {type: 'button', textContent: 'Close'});
    button.setAttribute('aria-controls', form.id);
    button.addEventListener('click', () => {
      show(form);
      const first = form.querySelector('input:not([type="hidden"]), select, button');
      first.focus();
      first.select?.();
      more.open = false;
    });
    cancel.addEventListener('click', () => {
      show(null);
      (more.contains(button) ? more.querySelector('summary') : button).focus();
    });
    form.append(cancel);
    panels.set(form, button);
    place(button, form.dataset);
    document.querySelector('.panels').append(form);
  }
  show(document.querySelector('.action.panel.shown'));

  /* Nothing is confirmed that lacks its reason. Only a question about ticked rows, which has no user's text, has a placeholder. */
  const ask = PrimeFaces.confirm;
  PrimeFaces.confirm = question => {
    const button = typeof question.source === 'string' ? document.getElementById(question.source) : question.source;
    if (button.form.reportValidity()) {
      ask.call(PrimeFaces, button.form.id === 'chosen' ? {...question, message: question.message?.replace('{ticked}', ticked())} : question);
    }
  };

  /* A form that moves money returns from the server with its plan. */
  const plan = document.querySelector('dialog.plan');
  plan?.showModal();
  if (!plan && document.querySelector('.messages li')) {
    /* The keyboard goes on from the result of a form, and a screen reader says that first. */
    Object.assign(document.querySelector('.messages'), {tabIndex: -1}).focus({preventScroll: true});
  }
  plan?.addEventListener('close', () => {
    const pressed = [...plan.querySelectorAll('input')].map(field => document.getElementById(field.name)).find(element => element?.matches('button'));
    plan.remove();
    pressed?.focus();
  });

  /* Entries stay in this tab, and only until the next page but the login. A hidden field is never kept:
     it says what the page has shown, which may have changed. */
  const ENTRIES = 'justonce-entries';
  const fields = () => [...document.querySelectorAll('.action :is(input, select)')]
    .filter(field => field.id && !['hidden', 'file', 'password'].includes(field.type));
  const valueOf = field => field.type === 'checkbox' ? field.checked : field.value;
  const kept = JSON.parse(sessionStorage.getItem(ENTRIES));

  if (document.querySelector('[id="form:key"], .sign-on')) {
    if (kept && document.getElementById('ended')) {
      sessionStorage.setItem(ENTRIES, JSON.stringify({...kept, refused: true}));
    } else if (!kept?.refused) {
      sessionStorage.removeItem(ENTRIES);
    }
    return;
  }

  sessionStorage.removeItem(ENTRIES);
  const shown = new Map(fields().map(field => [field, valueOf(field)]));
  const planned = plan && document.querySelector('.action.shown');

  if (kept?.refused && kept.page === location.pathname + location.search) {
    const back = fields().filter(field => field.id in kept.values);
    for (const field of back) {
      field[field.type === 'checkbox' ? 'checked' : 'value'] = kept.values[field.id];
      show(field.form);
    }
    if (back.length) {
      document.querySelector('.messages').append(Object.assign(document.createElement('p'),
        {className: 'banner open', textContent: 'Your entries are back. Nothing was changed yet: check them, then send the form again.'}));
    }
  }

  addEventListener('pagehide', () => {
    const forms = new Set(fields().filter(field => valueOf(field) !== shown.get(field)).map(field => field.form));
    const touched = fields().filter(field => forms.has(field.form) || field.form === planned);
    if (touched.length) {
      const page = new URL(touched[0].form.getAttribute('action'), location.href);
      sessionStorage.setItem(ENTRIES, JSON.stringify(
        {page: page.pathname + page.search, values: Object.fromEntries(touched.map(field => [field.id, valueOf(field)]))}));
    }
  });
})();
