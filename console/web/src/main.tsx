import './ui/tokens.css';
import './ui/base.css';
import {render} from 'preact';
import {App} from './app/App';
import {applyTheme} from './app/theme';

applyTheme();
render(<App />, document.getElementById('app') ?? document.body);
