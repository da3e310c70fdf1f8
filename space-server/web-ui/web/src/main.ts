import { mount } from 'svelte';
import App from './App.svelte';
import './style.css';

const target: HTMLElement | null = document.getElementById('app');
if (target) {
  mount(App, { target });
}
