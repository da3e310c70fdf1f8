document.addEventListener('click', event => {
  const item = event.target.dataset.item;
  document.querySelectorAll('.followed').forEach(one => one.classList.remove('followed'));
  if (item) document.querySelectorAll('[data-item="' + item + '"]').forEach(one => one.classList.add('followed'));
});
